import { expect, it } from "vitest"
import { ClusterScript } from "../../dev/testing/transcript.ts"

const pods = "/api/v1/namespaces/default/pods"
const pod = (name: string, spec: object): string =>
  `POST ${pods} ${JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name }, spec: { nodeName: "node-1", restartPolicy: "Never", ...spec } })}`
const container = (name: string, script: string): object => ({
  name,
  image: "busybox:1.37",
  command: ["sh", "-c", script],
})

/** A one-node cluster in which these Pods have run for a while, and a function that sends it a GET. */
function cluster(...made: readonly string[]): {
  readonly script: ClusterScript
  readonly get: (path: string, seconds?: number) => string
} {
  const script = new ClusterScript({ nodes: 1, without: ["scheduler"], delays: { pull: "500ms" } })
  script.execute(["run 12s", ...made, "run 8s"].join("\n"))
  const get = (path: string, seconds = 1): string => {
    script.execute(`GET ${pods}/${path}\nrun ${seconds}s`)
    const { status, body } = script.responses.at(-1) ?? { status: 0, body: "" }
    return typeof body === "string" ? body : `${status} ${(body as { readonly message: string }).message}`
  }
  return { script, get }
}

it("a log can be read with tailLines, sinceTime, timestamps and limitBytes", () => {
  const { get } = cluster(
    pod("p", { containers: [container("main", "for i in 1 2 3 4; do echo line $i; sleep 1; done; echo -n 'no end'")] }),
  )
  expect(get("p/log")).toBe("line 1\nline 2\nline 3\nline 4\nno end")
  expect(get("p/log?tailLines=2")).toBe("line 4\nno end")
  expect(get("p/log?tailLines=0")).toBe("")
  expect(get("p/log?limitBytes=9")).toBe("line 1\nli")
  expect(get("p/log?timestamps=true&tailLines=2")).toMatch(
    /^2026-01-01T12:00:16\.\d{6}000Z line 4\n2026-01-01T12:00:17\.\d{6}000Z no end$/,
  )
  expect(get("p/log?sinceTime=2026-01-01T12%3A00%3A16Z")).toBe("line 4\nno end")
})

it("invalid log requests get the API server's and the kubelet's real error messages", () => {
  const two = {
    containers: [container("a", "sleep 1000"), container("b", "exit 3")],
    initContainers: [container("first", "echo ready")],
  }
  const { get } = cluster(
    pod("two", two),
    pod("away", { containers: [{ name: "main", image: "nginx:does-not-exist" }] }),
    pod("nowhere", { nodeName: "", containers: [container("main", "true")] }),
  )
  expect(
    [
      "none/log",
      "two/log",
      "two/log?container=c",
      "two/log?container=first",
      "two/log?container=a&previous=true",
      "away/log",
      "nowhere/log",
      "two/log?container=a&tailLines=-1",
      "two/log?container=a&limitBytes=0&sinceSeconds=0",
      "two/log?tailLines=many",
      "two/log?sinceSeconds=1&sinceTime=2026-01-01T00:00:00Z",
    ]
      .map((path) => `${path}: ${get(path)}`)
      .join("\n"),
  ).toMatchInlineSnapshot(`
    "none/log: 404 pods "none" not found
    two/log: 400 a container name must be specified for pod two, choose one of: [a b] or one of the init containers: [first]
    two/log?container=c: 400 container c is not valid for pod two
    two/log?container=first: ready

    two/log?container=a&previous=true: 400 previous terminated container "a" in pod "two" not found
    away/log: 400 container "main" in pod "away" is waiting to start: trying and failing to pull image
    nowhere/log: 
    two/log?container=a&tailLines=-1: 422 PodLogOptions "two" is invalid: tailLines: Invalid value: -1: must be greater than or equal to 0
    two/log?container=a&limitBytes=0&sinceSeconds=0: 422 PodLogOptions "two" is invalid: [limitBytes: Invalid value: 0: must be greater than 0, sinceSeconds: Invalid value: 0: must be greater than 0]
    two/log?tailLines=many: 400 strconv.ParseInt: parsing "many": invalid syntax
    two/log?sinceSeconds=1&sinceTime=2026-01-01T00:00:00Z: 422 PodLogOptions "two" is invalid: []: Forbidden: at most one of \`sinceTime\` or \`sinceSeconds\` may be specified"
  `)
})

it("logs come from the node: a stopped kubelet fails immediately, and a crashed machine after the 30 s dial timeout", () => {
  const { script, get } = cluster(pod("p", { containers: [container("main", "echo hello; sleep 1000")] }))
  expect(get("p/log?tailLines=5")).toBe("hello\n")
  script.execute("stop kubelet on node-1\nrun 1s")
  expect(get("p/log?tailLines=5")).toBe(
    '500 Get "https://10.0.16.11:10250/containerLogs/default/p/main?tailLines=5": dial tcp 10.0.16.11:10250: connect: connection refused',
  )
  script.execute("start kubelet on node-1\nrun 2s")
  expect(get("p/log")).toBe("hello\n")
  script.execute("crash node-1\nrun 1s")
  const responses = script.responses.length
  get("p/log", 29)
  expect(script.responses).toHaveLength(responses)
  script.execute("run 2s")
  expect(script.responses.at(-1)).toMatchObject({
    status: 500,
    body: {
      message: 'Get "https://10.0.16.11:10250/containerLogs/default/p/main": dial tcp 10.0.16.11:10250: i/o timeout',
    },
  })
})

it("the log of the previous container instance is available while it is retained", () => {
  const { script, get } = cluster(
    pod("p", {
      restartPolicy: "Always",
      containers: [container("main", "echo started at $(date +%s); sleep 2; exit 1")],
    }),
  )
  script.execute("run 10s")
  const [before, now] = [get("p/log?previous=true"), get("p/log")]
  expect([before, now]).toEqual([
    expect.stringMatching(/^started at \d+\n$/),
    expect.stringMatching(/^started at \d+\n$/),
  ])
  expect(before < now).toBe(true)
})
