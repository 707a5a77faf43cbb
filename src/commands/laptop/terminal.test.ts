import { describe, expect, it } from "vitest"
import { bootedWorld } from "../../world/cluster/boot-cache.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { laptopOf } from "../../world/cluster/hosts.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { actorId, type Body, type HostId } from "../../core/sim/types.ts"
import type { World } from "../../core/sim/world.ts"
import type { TerminalOutput } from "../../machine/shell/terminal.ts"

const topology = { ...defaultTopology, nodes: 1 }

/** A one-node cluster, with helpers to run commands on the laptop. */
class Laptop {
  readonly world: World
  #entered = 0
  readonly #outputs: TerminalOutput[] = []

  constructor() {
    const { setup } = openCluster(topology, { epochMicros: 1_767_268_800_000_000, shards: 1, strict: true })
    this.world = bootedWorld(topology, setup, seconds(15))
  }

  run(forSeconds: number): void {
    this.world.run((this.world.now + seconds(forSeconds)) as Micros)
    this.#outputs.push(...(this.world.takeOutputs() as TerminalOutput[]))
  }

  input(host: HostId, body: object): void {
    this.world.input(actorId(host, "line" in body || "run" in body ? 1 : 0), body as Body)
  }

  /** Enters a command line and returns an ID for it, which `output` takes. */
  enter(line: string, stdin?: string): string {
    const run = `run-${++this.#entered}`
    this.input(laptopOf(topology), { type: "terminal/line", run, line, ...(stdin === undefined ? {} : { stdin }) })
    return run
  }

  output(run: string): string {
    return this.#outputs
      .map((output) =>
        output.run !== run
          ? ""
          : output.type === "terminal/out"
            ? output.text
            : output.type === "terminal/end"
              ? `exit ${output.exit}`
              : output.type === "terminal/document"
                ? `#${output.index} ${output.status === null ? "good" : "bad"}\n`
                : "",
      )
      .join("")
  }

  exec(line: string, stdin?: string, within = 10): string {
    const run = this.enter(line, stdin)
    this.run(within)
    return this.output(run)
  }
}

const settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {a: '1'}\n"
const pod =
  "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  terminationGracePeriodSeconds: 4\n  containers: [{name: web, image: busybox, command: [sleep, '1000']}]\n"

describe("the laptop's terminal", () => {
  it("applies a manifest over the network and reports whether each of its YAML documents succeeded @medium", () => {
    const laptop = new Laptop()
    const text = `${settings}---\napiVersion: v1\nkind: Nonsense\nmetadata: {name: x}\n---\napiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {ports: [{port: 99999}]}\n`
    expect(laptop.exec("kubectl apply -f -", text)).toBe(
      "#1 bad\nconfigmap/settings created\n#0 good\n#2 bad\n" +
        'resource mapping not found for name: "x" namespace: "" from "STDIN": no matches for kind "Nonsense" in version "v1"\nensure CRDs are installed first\n' +
        'Error from server (Invalid): error when creating "STDIN": Service "web" is invalid: [spec.ports[0].port: Invalid value: 99999: must be between 1 and 65535, inclusive, spec.ports[0].targetPort: Invalid value: 99999: must be between 1 and 65535, inclusive]\n' +
        "exit 1",
    )
    expect(laptop.exec("kubectl apply -f -", settings)).toBe("configmap/settings unchanged\n#0 good\nexit 0")
    expect(laptop.exec("kubectl apply -f -", settings.replace("'1'", "'2'"))).toBe(
      "configmap/settings configured\n#0 good\nexit 0",
    )
  })

  it("waits until a deleted object is gone, unless it is interrupted @medium", () => {
    const laptop = new Laptop()
    laptop.exec("kubectl apply -f -", pod)
    const run = laptop.enter("kubectl delete pod web")
    laptop.run(2)
    expect(laptop.output(run)).toBe('pod "web" deleted from default namespace\n')
    laptop.run(8)
    expect(laptop.output(run)).toBe('pod "web" deleted from default namespace\nexit 0')
    laptop.exec("kubectl apply -f -", pod)
    const other = laptop.enter("kubectl delete -f -", pod)
    laptop.run(2)
    laptop.input(laptopOf(topology), { type: "terminal/interrupt", run: other })
    laptop.run(1)
    expect(laptop.output(other)).toBe('pod "web" deleted from default namespace\n#0 good\nexit 130')
  })

  it("patches, changes an image, follows the rollout, and undoes it @medium", () => {
    const laptop = new Laptop()
    const deployment =
      "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: 1\n  selector: {matchLabels: {app: web}}\n  template:\n    metadata: {labels: {app: web}}\n    spec: {containers: [{name: web, image: 'nginx:1.27'}]}\n"
    laptop.exec("kubectl apply -f -", deployment)
    expect(laptop.exec('kubectl patch deployment web -p \'{"spec":{"replicas":2}}\'')).toBe(
      "deployment.apps/web patched\nexit 0",
    )
    expect(laptop.exec("kubectl set image deploy/web web=nginx:1.28", undefined, 0.2)).toBe(
      "deployment.apps/web image updated\nexit 0",
    )
    const followed = laptop.exec("kubectl rollout status deploy/web", undefined, 60)
    expect(followed).toMatch(
      /^Waiting for deployment "web" rollout to finish: \d out of 2 new replicas have been updated\.\.\.\n/,
    )
    expect(followed).toMatch(/deployment "web" successfully rolled out\nexit 0$/)
    expect(laptop.exec("kubectl rollout history deploy web")).toBe(
      "deployment.apps/web \nREVISION  CHANGE-CAUSE\n1         <none>\n2         <none>\n\nexit 0",
    )
    expect(laptop.exec("kubectl rollout undo deploy web")).toMatch(
      /^Warning: resource deployments\/web was previously managed with 'kubectl apply'\. .*\ndeployment\.apps\/web rolled back\nexit 0$/,
    )
    expect(laptop.exec("kubectl rollout status deploy/web --timeout=1m", undefined, 60)).toMatch(
      /successfully rolled out\nexit 0$/,
    )
    expect(laptop.exec("kubectl get pods -l app=web --no-headers")).toMatch(
      /^(web-\w+-\w+ +1\/1 +Running +0 +\S+\n){2}exit 0$/,
    )
    expect(laptop.exec("kubectl describe pod -l app=web")).toContain("Image:          nginx:1.27")
  })

  it("prints the shell's and kubectl's errors for invalid input", () => {
    const laptop = new Laptop()
    expect(laptop.exec("lss -l", undefined, 1)).toBe("bash: lss: command not found\nexit 127")
    expect(laptop.exec("", undefined, 1)).toBe("exit 0")
    expect(laptop.exec("kubectl 'x", undefined, 1)).toBe("bash: syntax error: unterminated single quote\nexit 2")
    expect(laptop.exec("kubectl delet x", undefined, 1)).toBe(
      'error: unknown command "delet" for "kubectl"\n\nDid you mean this?\n\tdelete\nexit 1',
    )
    expect(laptop.exec("kubectl delete pod x --frce", undefined, 1)).toBe(
      "error: unknown flag: --frce\nSee 'kubectl delete --help' for usage.\nexit 1",
    )
    expect(laptop.exec("kubectl apply -f - --context x", "", 1)).toBe(
      "Error in configuration: context was not found for specified context: x\nexit 1",
    )
  })

  it("distinguishes a refused connection from a timeout", () => {
    const laptop = new Laptop()
    laptop.input(1 as HostId, { type: "process/stop", process: "kube-apiserver" })
    laptop.run(5)
    expect(laptop.exec("kubectl delete pod x")).toBe(
      "The connection to the server 10.0.0.10:6443 was refused - did you specify the right host or port?\nexit 1",
    )
    laptop.input(1 as HostId, { type: "host/crash" })
    expect(laptop.exec("kubectl delete pod x", undefined, 40)).toBe(
      "Unable to connect to the server: dial tcp 10.0.0.10:6443: i/o timeout\nexit 1",
    )
  })

  it("keeps waiting through an API server outage and sees later changes @slow", () => {
    const laptop = new Laptop()
    laptop.exec(
      "kubectl apply -f -",
      pod.replace("metadata: {name: web}", "metadata: {name: web, finalizers: [example.com/hold]}"),
    )
    const waits = laptop.enter("kubectl delete pod web")
    laptop.run(10)
    laptop.input(1 as HostId, { type: "process/stop", process: "kube-apiserver" })
    laptop.run(300)
    laptop.input(1 as HostId, { type: "process/start", process: "kube-apiserver" })
    laptop.run(10)
    expect(laptop.exec('kubectl patch pod web --type=merge -p \'{"metadata":{"finalizers":null}}\'')).toBe(
      "pod/web patched\nexit 0",
    )
    laptop.run(40)
    expect(laptop.output(waits)).toBe('pod "web" deleted from default namespace\nexit 0')
  })

  it("limits the number of concurrent commands and reports an error at the limit @slow", () => {
    const laptop = new Laptop()
    laptop.exec(
      "kubectl apply -f -",
      pod.replace("metadata: {name: web}", "metadata: {name: web, finalizers: [example.com/hold]}"),
    )
    for (let i = 0; i < 100; i++) laptop.enter("kubectl delete pod web")
    laptop.run(10)
    expect(laptop.exec("kubectl get pods")).toBe(
      "bash: fork: Resource temporarily unavailable (100 commands are running)\nexit 254",
    )
  })

  it("ends watches and log streams at --request-timeout", () => {
    const laptop = new Laptop()
    expect(laptop.exec("kubectl get cm -w --request-timeout=3s")).toMatch(
      /^NAME +DATA +AGE\nkube-root-ca.crt +1 +\w+\nexit 0$/,
    )
    laptop.exec("kubectl run web --image=nginx", "", 20)
    expect(laptop.exec("kubectl logs -f web --request-timeout=3")).toMatch(/exit 0$/)
  })
})
