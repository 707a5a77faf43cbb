import { expect, it, test } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { PodTranscript } from "../../../dev/testing/pod-transcript.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"
import { containerLog } from "../log-lines.ts"
import { findImage, standIn } from "./index.ts"
import { parseReference } from "../../../core/api/images/reference.ts"

const epoch = 1_767_268_800_000_000

/**
 * Runs one Pod on one node, and returns its first container's log, exit code, termination message, readiness and
 * restart count.
 */
function runPod(
  spec: object,
  seconds: number,
  before: readonly string[] = [],
): {
  readonly log: readonly string[]
  readonly exit: number | undefined
  readonly message: string | undefined
  readonly ready: boolean | undefined
  readonly restarts: number | undefined
} {
  const script = new ClusterScript({ nodes: 1, without: ["scheduler"], delays: { pull: "500ms" } })
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "p" },
    spec: { nodeName: "node-1", restartPolicy: "Never", ...spec },
  }
  new PodTranscript(script).execute(
    ["run 12s", ...before, `POST /api/v1/namespaces/default/pods ${JSON.stringify(pod)}`, `run ${seconds}s`].join("\n"),
  )
  const { metadata, status } = script.object("pods/default/p") as Pod
  const host = script.world.kernels[0]?.hosts.find(({ spec: own }) => own.name === "node-1")
  const [container] = status.containerStatuses ?? []
  const log = host && containerLog(host, { uid: metadata.uid ?? "" }, container?.name ?? "", epoch)
  return {
    log: log ?? [],
    exit: container?.state?.terminated?.exitCode,
    message: container?.state?.terminated?.message,
    ready: container?.ready,
    restarts: container?.restartCount,
  }
}

const only = (image: string, fields: object = {}): object => ({ containers: [{ name: "main", image, ...fields }] })

test.each([
  ["nginx:1.14.2", true],
  ["nginx", true],
  ["nginx:does-not-exist", false],
  ["ngnix", false],
  ["nginx:1.91", false],
  ["nginx:1.27.9", false],
  ["nginx:1.27-", false],
  ["nginx:1.27-alpin", false],
  ["redis:1", false],
  ["postgres:71", false],
  ["node:22.99", false],
  ["nginx:1.25-alpine3.18", true],
  ["nginx:stable-alpine", true],
  ["nginx:1", true],
  ["nginx:1.31.1", true],
  ["nginx:1.161", false],
  ["redis:4", true],
  ["postgres:9.6", true],
  ["postgres:16.2-alpine", true],
  ["node:22.11.0-slim", true],
  ["node:0.10.40", true],
  ["tomcat:9-jdk17", true],
  ["haproxy:2.8", true],
  ["hello-world", true],
  ["k8s.gcr.io/etcd:3.4.9", true],
  ["gcr.io/google_containers/echoserver:1.0", true],
  ["k8s.gcr.io/echoserver:1.4", true],
  ["redis:8.0.2", true],
  ["redis:alpine", true],
  ["mysql:9", true],
  ["perl:5.34.0", true],
  ["mongo:4.2", true],
  ["docker.io/library/bash:5", true],
  ["registry.k8s.io/e2e-test-images/agnhost:2.45", true],
  ["registry.k8s.io/busybox:1.27.2", true],
  ["registry.k8s.io/nginx-slim:0.24", true],
  ["gcr.io/google-samples/hello-app:2.0", true],
  ["ubuntu:24.04", true],
  ["alpine:3", true],
  ["alpine/curl:3.14", true],
  ["curlimages/curl:3.14", false],
])("%s exists in a registry: %s", (name, exists) => {
  const reference = parseReference(name)
  expect("error" in reference ? "no name" : findImage(reference).type === "image").toBe(exists)
  expect(standIn(name)).toBe(false)
})

it("an unknown third-party image is replaced by a generic stand-in image", () =>
  expect([standIn("example.com/shop:1"), standIn("somebody/thing"), standIn("Not A Name")]).toEqual([
    true,
    true,
    false,
  ]))

it("the MySQL image exits without a password, and becomes ready with one @medium", () => {
  expect(runPod(only("mysql:9"), 4)).toMatchObject({
    exit: 1,
    log: expect.arrayContaining([expect.stringContaining("password option is not specified")]) as string[],
  })
  const probe = { exec: { command: ["mysqladmin", "ping"] } }
  expect(
    runPod(only("mysql:9", { env: [{ name: "MYSQL_ROOT_PASSWORD", value: "x" }], readinessProbe: probe }), 4),
  ).toMatchObject({
    ready: true,
    log: expect.arrayContaining([
      expect.stringMatching(/^2026-01-01T12:00:1\d\.\d{6}Z 0 .*ready for connections/),
    ]) as string[],
  })
})

test.each(["1.0", "2.0"])("hello-app:%s responds with its version", (tag) => {
  const client = { name: "client", image: "busybox", command: ["sh", "-c", "sleep 4; wget -qO- localhost:8080"] }
  const server = { name: "server", image: `gcr.io/google-samples/hello-app:${tag}` }
  expect(runPod({ containers: [client, server] }, 10).log).toContain(`Version: ${tag}.0`)
})

test("hello-app logs the path of each request", () => {
  const server = {
    name: "server",
    image: "gcr.io/google-samples/hello-app:1.0",
    readinessProbe: { httpGet: { port: 8080, path: "/ready?full=1" }, periodSeconds: 1 },
  }
  expect(runPod({ containers: [server] }, 10).log.join("\n")).toMatch(/ Serving request: \/ready$/m)
})

it("the Redis image accepts connections and responds to a ping", () => {
  const { ready, log } = runPod(
    only("redis", {
      readinessProbe: { tcpSocket: { port: 6379 } },
      livenessProbe: { exec: { command: ["redis-cli", "ping"] }, periodSeconds: 1, failureThreshold: 1 },
    }),
    5,
  )
  expect(ready).toBe(true)
  expect(log.at(-1)).toMatch(/^1:M 01 Jan 2026 12:00:1\d\.\d{3} \* Ready to accept connections tcp$/)
})

it("the Perl image computes pi, which takes seconds", () => {
  const { exit, log } = runPod(only("perl:5.34.0", { command: ["perl", "-Mbignum=bpi", "-wle", "print bpi(2000)"] }), 9)
  expect([exit, log[0]?.slice(0, 22), log[0]?.length, log[0]?.slice(998, 1_002)]).toEqual([
    0,
    "3.14159265358979323846",
    2_001,
    "1989",
  ])
  // The last digit is rounded, as in the output of the pi Job in the Kubernetes documentation.
  expect(log[0]?.slice(-6)).toBe("275901")
})

it("agnhost liveness passes its probe for ten seconds, and is then restarted", () => {
  const probe = { httpGet: { path: "/healthz", port: 8080 }, initialDelaySeconds: 3, periodSeconds: 3 }
  expect(
    runPod(
      {
        restartPolicy: "Always",
        ...only("registry.k8s.io/e2e-test-images/agnhost:2.40", { args: ["liveness"], livenessProbe: probe }),
      },
      26,
    ),
  ).toMatchObject({ restarts: 1 })
})

it("takes the termination message from its file, or from the end of the log @medium", () => {
  const message = (script: string, terminationMessagePolicy: string): string | undefined =>
    runPod(only("busybox", { command: ["sh", "-c", script], terminationMessagePolicy }), 4).message
  expect(message("echo because > /dev/termination-log; exit 1", "File")).toBe("because\n")
  expect(message("echo said; exit 1", "File")).toBeUndefined()
  expect(message("echo said; exit 1", "FallbackToLogsOnError")).toBe("said\n")
  expect(message("echo said", "FallbackToLogsOnError")).toBeUndefined()
})

it("starts in the container's workingDir, and passes flag-only args to the image's server @medium", () => {
  expect(
    runPod(only("busybox", { workingDir: "/tmp", command: ["sh", "-c", "pwd; echo a > x; ls /tmp"] }), 4).log,
  ).toEqual(["/tmp", "x"])
  expect(runPod(only("mongo:8", { args: ["--bind_ip", "0.0.0.0"] }), 4).log).toEqual([
    expect.stringContaining("Waiting for connections"),
  ])
  expect(runPod(only("nginx", { args: ["sh", "-c", "echo not a server"] }), 4).log).toEqual(["not a server"])
})

it("runs a script from a volume", () => {
  const map = `POST /api/v1/namespaces/default/configmaps ${JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "scripts" }, data: { "run.sh": "#!/bin/sh\necho ran with $1\nexit 3\n" } })}`
  const spec = {
    volumes: [{ name: "scripts", configMap: { name: "scripts", defaultMode: 0o755 } }],
    containers: [
      {
        name: "main",
        image: "busybox",
        command: ["/scripts/run.sh", "this"],
        volumeMounts: [{ name: "scripts", mountPath: "/scripts" }],
      },
    ],
  }
  expect(runPod(spec, 4, [map])).toMatchObject({ exit: 3, log: ["ran with this"] })
})
