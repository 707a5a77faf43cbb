import { expect, it } from "vitest"
import type { Outcome, Request } from "../../../machine/command-kit/effects.ts"
import { runAgainst } from "../drive.ts"
import { instant } from "../../../core/base/instant.ts"
import { badRequest, notFound } from "../../../core/api/status.ts"
import { Laptop } from "../../../dev/testing/laptop.ts"

const pod = (name: string, containers: readonly object[], more: object = {}): string =>
  JSON.stringify({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, labels: { app: name } },
    spec: { containers, terminationGracePeriodSeconds: 1, ...more },
  })
const scriptContainer = (name: string, script: string): object => ({
  name,
  image: "busybox:1.37",
  command: ["sh", "-c", script],
})

it("prints the logs of Pods and workloads, and reports which Pod or container it chose @medium", () => {
  const laptop = new Laptop()
  laptop.exec(
    "kubectl apply -f -",
    20,
    [
      pod("two", [
        scriptContainer("a", "echo one; echo two; sleep 1000"),
        scriptContainer("b", "echo other; echo -n begun; sleep 1000"),
      ]),
      pod("one", [scriptContainer("main", "echo alone; exit 1")], { restartPolicy: "Never" }),
    ].join("\n---\n"),
  )
  laptop.exec("kubectl create deployment web --image=nginx --replicas=2", 25)
  const output = laptop.transcript(`
    kubectl logs two
    kubectl logs two -c b
    kubectl logs two --all-containers --prefix
    kubectl logs one --timestamps --tail=1
    kubectl logs -l app=two --all-containers
    kubectl logs -l app=none
    kubectl logs deploy/web --tail=1
    kubectl logs one -p
    kubectl logs configmap/kube-root-ca.crt
    kubectl logs kubernetes
    kubectl logs svc/kubernetes
    kubectl logs two --tail=-3
  `)
  expect(
    output
      .replaceAll(/web-\w+-\w+/g, "web-<hash>")
      .replaceAll(/\d\d:\d\d:\d\d/g, "<time>")
      .replaceAll(/\.\d{9}Z/g, ".<nanos>Z"),
  ).toMatchInlineSnapshot(`
    "$ kubectl logs two
    Defaulted container "a" out of: a, b
    one
    two
    [0]
    $ kubectl logs two -c b
    other
    [0]
    $ kubectl logs two --all-containers --prefix
    [pod/two/a] one
    [pod/two/a] two
    [pod/two/b] other
    [0]
    $ kubectl logs one --timestamps --tail=1
    2026-01-01T<time>.<nanos>Z alone
    [0]
    $ kubectl logs -l app=two --all-containers
    one
    two
    other
    [0]
    $ kubectl logs -l app=none
    No resources found in default namespace.
    [0]
    $ kubectl logs deploy/web --tail=1
    Found 2 pods, using pod/web-<hash>
    2026/01/01 <time> [notice] 1#1: start worker process 29
    [0]
    $ kubectl logs one -p
    Error from server (BadRequest): previous terminated container "main" in pod "one" not found
    [1]
    $ kubectl logs configmap/kube-root-ca.crt
    error: cannot get the logs from *v1.ConfigMap: selector for *v1.ConfigMap not implemented
    [1]
    $ kubectl logs kubernetes
    error: error from server (NotFound): pods "kubernetes" not found in namespace "default"
    [1]
    $ kubectl logs svc/kubernetes
    error: cannot get the logs from *v1.Service: invalid service 'kubernetes': Service is defined without a selector
    [1]
    $ kubectl logs two --tail=-3
    error: --tail must be greater than or equal to -1
    [1]"
  `)
})

it("follows a container until it exits, not across restarts, and Ctrl-C closes the stream @medium", () => {
  const laptop = new Laptop()
  laptop.exec(
    "kubectl apply -f -",
    8,
    pod("count", [scriptContainer("main", "for i in 1 2 3 4 5 6; do echo $i; sleep 2; done; echo end; exit 1")]),
  )
  const followed = laptop.enter("kubectl logs -f count")
  const interrupted = laptop.enter("kubectl logs -f count")
  laptop.run(3)
  laptop.send({ type: "terminal/interrupt", run: interrupted })
  const early = laptop.output(followed)
  expect(early).toMatch(/^1\n(\d\n)+$/)
  laptop.run(3)
  expect(laptop.output(followed).length).toBeGreaterThan(early.length)
  const other = laptop.enter("kubectl logs -f count --tail=1 --limit-bytes=3")
  laptop.run(40)
  expect(laptop.output(followed)).toBe("1\n2\n3\n4\n5\n6\nend\n[0]")
  expect(laptop.output(other)).toMatch(/^\d\n\d\[0\]$/)
  expect(laptop.output(interrupted)).toBe(`${early}[130]`)
  expect(laptop.exec("kubectl logs count -p", 5)).toBe("1\n2\n3\n4\n5\n6\nend\n[0]")
  const states =
    laptop.world.kernels[0]?.hosts.flatMap(({ actors }) =>
      actors.map(
        (actor) =>
          actor?.state as
            | { server?: { followers: { size: number } }; proxies?: { open: { size: number } } }
            | undefined,
      ),
    ) ?? []
  expect(
    states
      .flatMap((state) => [state?.server?.followers.size ?? 0, state?.proxies?.open.size ?? 0])
      .filter((open) => open > 0),
  ).toEqual([])
})

it("follows several containers at once, until all have ended @medium", () => {
  const laptop = new Laptop()
  for (const name of ["a", "b"])
    laptop.exec(
      "kubectl apply -f -",
      8,
      pod(name, [scriptContainer("main", `for i in 1 2 3; do echo ${name}$i; sleep 8; done`)]),
    )
  const followed = laptop.enter("kubectl logs -f --prefix -l 'app in (a,b)' | sed 's/^.pod.//' ")
  const interrupted = laptop.enter("kubectl logs -f -l 'app in (a,b)'")
  laptop.run(2)
  laptop.send({ type: "terminal/interrupt", run: interrupted })
  laptop.run(40)
  const lines = laptop.output(followed).split("\n")
  expect(lines.toSorted()).toEqual([
    "[0]",
    ..."ab".split("").flatMap((name) => [1, 2, 3].map((i) => `${name}/main] ${name}${i}`)),
  ])
  expect(lines.findIndex((line) => line.startsWith("b"))).toBeLessThan(
    lines.findLastIndex((line) => line.startsWith("a")),
  )
  expect(laptop.output(interrupted)).toMatch(/^([ab]\d\n)+\[130\]$/)
  // If one log cannot be read, the whole command fails.
  expect(laptop.exec("kubectl logs -f -l 'app in (a,b)' --container=none --pod-running-timeout=2s", 20)).toMatch(
    /\[1\]$/,
  )
})

it("after a machine crash, a new request times out on dial and a followed log ends when the connection is dropped @medium", () => {
  const laptop = new Laptop()
  laptop.exec("kubectl apply -f -", 8, pod("count", [scriptContainer("main", "echo started; sleep 1000")]))
  const followed = laptop.enter("kubectl logs -f count")
  laptop.run(2)
  laptop.machine("node-1", { type: "host/crash" })
  const request = laptop.enter("kubectl logs count")
  laptop.run(29)
  expect([laptop.output(request), laptop.output(followed)]).toEqual(["", "started\n"])
  laptop.run(5)
  expect(laptop.output(request)).toBe(
    'Error from server: Get "https://10.0.16.11:10250/containerLogs/default/count/main": dial tcp 10.0.16.11:10250: i/o timeout\n[1]',
  )
  laptop.run(15)
  expect(laptop.output(followed)).toBe("started\n[0]")
})

/** The output of the real kubectl 1.36.3 against a server with the responses below. */
const recorded: readonly (readonly [command: string, said: string, exit: number])[] = [
  [
    "logs web",
    'Defaulted container "a" out of: a, b\nError from server (BadRequest): container "a" in pod "web" is waiting to start: ContainerCreating\n',
    1,
  ],
  ["logs web -c b", "line one\nno end", 0],
  ["logs pods/web -c b", "line one\nno end", 0],
  ["logs web b", "line one\nno end", 0],
  [
    "logs web --all-containers",
    'Error from server (BadRequest): container "a" in pod "web" is waiting to start: ContainerCreating\n',
    1,
  ],
  ["logs web --prefix -c b", "[pod/web/b] line one\n[pod/web/b] no end", 0],
  ["logs web nosuch", "error: container nosuch is not valid for pod web out of: a, b\n", 1],
  ["logs nosuch", 'error: error from server (NotFound): pods "nosuch" not found in namespace "default"\n', 1],
  [
    "logs",
    "error: expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command\nSee 'kubectl logs -h' for help and examples\n",
    1,
  ],
  [
    "logs a b c",
    "error: expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command\nSee 'kubectl logs -h' for help and examples\n",
    1,
  ],
  [
    "logs -l a=b web",
    "error: only a selector (-l) or a POD name is allowed\nSee 'kubectl logs -h' for help and examples\n",
    1,
  ],
  [
    "logs web --since=5s --since-time=2020-01-01T00:00:00Z",
    "error: at most one of `sinceTime` or `sinceSeconds` may be specified\n",
    1,
  ],
  [
    "logs web -c b --since-time=nonsense",
    'error: parsing time "nonsense" as "2006-01-02T15:04:05Z07:00": cannot parse "nonsense" as "2006"\n',
    1,
  ],
  ["logs web --tail=-5 -c b", "error: --tail must be greater than or equal to -1\n", 1],
  ["logs web a -c b", "error: only one of -c or an inline [CONTAINER] arg is allowed\n", 1],
  ["logs web --all-containers -c b", "error: --all-containers=true should not be specified with container name b\n", 1],
  ["logs web --limit-bytes=-1 -c b", "error: --limit-bytes must be greater than 0\n", 1],
  [
    "logs -f -l a=b --all-containers --max-log-requests=1",
    "error: you are attempting to follow 2 log streams, but maximum allowed concurrency is 1, use --max-log-requests to increase the limit\n",
    1,
  ],
]

const web = {
  kind: "Pod",
  apiVersion: "v1",
  metadata: { name: "web", namespace: "default" },
  spec: {
    containers: [
      { name: "a", image: "x" },
      { name: "b", image: "y" },
    ],
    nodeName: "n",
  },
  status: { phase: "Running" },
}

function respond({ path }: Request): Outcome {
  const failed = (status: object & { readonly code?: number }): Outcome => ({
    status: status.code ?? 500,
    headers: {},
    body: status,
  })
  if (path.includes("/log?container=b"))
    return { status: 200, headers: { "content-type": "text/plain" }, body: "line one\nno end" }
  if (path.includes("/log"))
    return failed(badRequest('container "a" in pod "web" is waiting to start: ContainerCreating'))
  if (path.endsWith("/pods/web")) return { status: 200, headers: {}, body: web }
  if (path.includes("/pods?"))
    return { status: 200, headers: {}, body: { kind: "PodList", apiVersion: "v1", metadata: {}, items: [web] } }
  return failed(notFound({ group: "", resource: "pods" }, "nosuch"))
}

it.each(recorded)("kubectl %s", (command, output, exit) => {
  const { stdout, stderr, exit: code } = runAgainst({ argv: command.split(" ") }, respond, instant(0))
  expect([stdout + stderr, code]).toEqual([output, exit])
})

it("reports an error when it cannot follow several logs", () => {
  const { stdout, stderr, exit } = runAgainst(
    { argv: ["logs", "-f", "-l", "a=b", "--all-containers"] },
    respond,
    instant(0),
  )
  expect([stdout, stderr, exit]).toEqual(["", "error: streaming is not available in a read-only view\n", 1])
})
