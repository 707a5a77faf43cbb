import { execFile, spawn, spawnSync } from "node:child_process"
import { once } from "node:events"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { homedir, tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, beforeAll, describe, expect, it } from "vitest"
import { Serving } from "./fixtures/serving.ts"

// Uses the kubectl of e2e/reference if that is built, and otherwise the one on the PATH.
const reference = join(process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache"), "orrery-reference/bin/kubectl")
const program = [reference, "kubectl"].find((path) => spawnSync(path, ["version", "--client"]).status === 0)

const manifest = JSON.stringify({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web" },
  spec: {
    replicas: 2,
    selector: { matchLabels: { app: "web" } },
    template: { metadata: { labels: { app: "web" } }, spec: { containers: [{ name: "web", image: "nginx:1.27" }] } },
  },
})

describe.skipIf(program === undefined)("orrery serve (needs a real kubectl)", () => {
  let serving: Serving
  const home = mkdtempSync(join(tmpdir(), "real-kubectl-"))
  beforeAll(async () => {
    serving = await Serving.start({ topology: { nodes: 2 } })
  })
  afterAll(async () => {
    await serving.stop()
    rmSync(home, { recursive: true })
  })

  let variables: Readonly<Record<string, string>> = {}
  const environment = (): NodeJS.ProcessEnv => ({ KUBECONFIG: serving.kubeconfig, HOME: home, ...variables })

  /** Runs kubectl and returns its stdout and stderr, plus the exit code if that is not 0. */
  const kubectl = (line: string, stdin = ""): Promise<string> =>
    new Promise((resolve) => {
      const child = execFile(
        program as string,
        line.split(" "),
        { env: environment(), timeout: 50_000 },
        (error, stdout, stderr) => resolve(`${stdout}${stderr}${error ? `exit ${error.code}\n` : ""}`),
      )
      child.stdin?.end(stdin)
    })

  it("applies, waits, reads and deletes @slow", async () => {
    expect(await kubectl("get nodes -o name")).toBe("node/control-plane\nnode/node-1\nnode/node-2\n")
    expect(await kubectl("apply -f -", manifest)).toBe("deployment.apps/web created\n")
    expect(await kubectl("rollout status deployment/web --timeout=40s")).toMatch(
      /deployment "web" successfully rolled out\n$/,
    )
    expect(await kubectl("get deployment web")).toMatch(
      /^NAME +READY +UP-TO-DATE +AVAILABLE +AGE\nweb +2\/2 +2 +2 +\d+s\n$/,
    )
    expect(await kubectl("apply -f -", manifest)).toBe("deployment.apps/web unchanged\n")
    expect(await kubectl("logs deployment/web --tail=1")).not.toContain("exit")
    expect(await kubectl("scale deployment/web --replicas=1")).toBe("deployment.apps/web scaled\n")
    expect(await kubectl("delete deployment web")).toMatch(
      /^deployment\.apps "web" deleted( from default namespace)?\n$/,
    )
    expect(await kubectl("wait --for=delete pod -l app=web --timeout=45s")).not.toContain("exit")
    expect(await kubectl("get pods")).toBe("No resources found in default namespace.\n")
  })

  it("runs commands that send protobuf, and applies a List @slow", async () => {
    expect(await kubectl("create deployment made --image=nginx:1.27 --port=80")).toBe("deployment.apps/made created\n")
    expect(await kubectl("create configmap settings --from-literal=colour=blue")).toBe("configmap/settings created\n")
    expect(
      await kubectl("get deployment made -o jsonpath={.spec.template.spec.containers[0].ports[0].containerPort}"),
    ).toBe("80")
    expect(await kubectl("auth can-i create pods")).toBe("yes\n")
    expect(
      await kubectl("apply -f -", JSON.stringify({ apiVersion: "v1", kind: "List", items: [JSON.parse(manifest)] })),
    ).toBe("deployment.apps/web created\n")
    expect(await kubectl("delete deployment made web")).toContain('deployment.apps "made" deleted')
  })

  it("executes commands, attaches, copies files and forwards ports @slow", async () => {
    expect(await kubectl("run shop --image=nginx:1.27")).toBe("pod/shop created\n")
    await kubectl("wait --for=condition=Ready pod/shop --timeout=40s")
    for (const overWebSocket of ["true", "false"]) {
      variables = { KUBECTL_REMOTE_COMMAND_WEBSOCKETS: overWebSocket, KUBECTL_PORT_FORWARD_WEBSOCKETS: overWebSocket }
      expect(await kubectl("exec -i shop -- sh", "echo err >&2; echo out; exit 3\n")).toBe(
        "out\nerr\ncommand terminated with exit code 3\nexit 3\n",
      )
      expect(await kubectl("exec shop -- nothing")).toContain('"nothing": executable file not found in $PATH')

      const forward = spawn(program as string, ["port-forward", "shop", ":80"], { env: environment() })
      try {
        const [line] = (await once(forward.stdout, "data")) as [Buffer]
        const url = `http://${/127\.0\.0\.1:\d+/.exec(String(line))?.[0]}`
        expect(await (await fetch(url)).text()).toContain("Welcome to nginx")
        expect((await fetch(`${url}/absent`)).status).toBe(404)
      } finally {
        forward.kill()
      }
    }
    variables = {}
    writeFileSync(join(home, "note"), "café\n")
    expect(await kubectl(`cp ${join(home, "note")} shop:/tmp/`)).toBe("")
    expect(await kubectl(`cp shop:/tmp/note ${join(home, "back")}`)).not.toContain("exit")
    expect(readFileSync(join(home, "back"), "utf8")).toBe("café\n")
    expect(await kubectl("run -iq --rm --restart=Never --image=busybox echo -- head -1", "typed\n")).toBe("typed\n")
    expect(await kubectl("get --raw /api/v1/namespaces/default/pods/shop/proxy")).toContain("Welcome to nginx")
    expect(await kubectl("get --raw /api/v1/nodes/node-1/proxy/healthz")).toBe("ok")
    await kubectl("delete pod shop --now")
  })

  it("gets the same errors as from a real server @medium", async () => {
    expect(await kubectl("get pod nobody")).toBe('Error from server (NotFound): pods "nobody" not found\nexit 1\n')
    expect(await kubectl("get nothings")).toBe('error: the server doesn\'t have a resource type "nothings"\nexit 1\n')
    expect(await kubectl("--token=guessed get pods")).toBe(
      "error: You must be logged in to the server (Unauthorized)\nexit 1\n",
    )
  })

  it("explains fields from the server's OpenAPI documents @medium", async () => {
    expect(await kubectl("explain deployment.spec.replicas")).toContain("FIELD: replicas <integer>")
  })
})
