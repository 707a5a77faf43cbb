import { describe, expect, it } from "vitest"
import type { Pod, PodStatus } from "../../../core/api/kinds/core/pod/types.ts"
import type { Host } from "../../../core/sim/host.ts"
import { PodTranscript } from "../../../dev/testing/pod-transcript.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"
import { containerLog } from "../../../machine/containers/log-lines.ts"

/**
 * Starts a cluster with one ready node, on which every image pull takes half a second, and returns a transcript of its
 * Pods.
 */
function node(): PodTranscript {
  const script = new ClusterScript({ nodes: 1, without: ["scheduler"], delays: { pull: "500ms" } })
  script.execute("run 12s")
  return new PodTranscript(script)
}

const base = "/api/v1/namespaces/default"
const post = (kind: "Pod" | "ConfigMap" | "Secret", name: string, fields: object): string =>
  `POST ${base}/${kind.toLowerCase()}s ${JSON.stringify({ apiVersion: "v1", kind, metadata: { name }, ...fields })}`
const pod = (name: string, spec: object): string => post("Pod", name, { spec: { nodeName: "node-1", ...spec } })
const shell = (script: string, fields: object = {}): object => ({
  name: "main",
  image: "busybox:1.37",
  command: ["sh", "-c", script],
  ...fields,
})
const statusOf = ({ script }: PodTranscript, name: string): PodStatus =>
  (script.object(`pods/default/${name}`)?.["status"] ?? {}) as PodStatus

const nodeOf = ({ script }: PodTranscript): Host | undefined =>
  script.world.kernels[0]?.hosts.find(({ spec }) => spec.name === "node-1")

function logOf(transcript: PodTranscript, name: string, container = "main", previous = false): readonly string[] {
  const { uid = "" } = (transcript.script.object(`pods/default/${name}`) as Pod | undefined)?.metadata ?? {}
  const host = nodeOf(transcript)
  return (host && containerLog(host, { uid }, container, 0, previous)) ?? []
}

const linesMatching = (lines: string, pattern: RegExp): string =>
  lines
    .split("\n")
    .filter((line) => pattern.test(line))
    .join("\n")

describe("a volume", () => {
  it("of type emptyDir is shared by a Pod's containers, outlives each of them, and is removed with the Pod", () => {
    const transcript = node()
    const mount = { volumeMounts: [{ name: "shared", mountPath: "/pod-data" }] }
    const spec = {
      restartPolicy: "Never",
      volumes: [{ name: "shared", emptyDir: {} }],
      containers: [
        shell("echo hello > /pod-data/index.html", mount),
        { ...shell("sleep 3; cat /pod-data/index.html", mount), name: "reader" },
      ],
    }
    transcript.execute(`${pod("two", spec)}\nrun 10s`)
    expect(logOf(transcript, "two", "reader")).toEqual(["hello"])
    const host = nodeOf(transcript)
    expect([...(host?.disk.view.keys("/var/lib/kubelet/pods/", "/var/lib/kubelet/pods0") ?? [])]).toEqual([])
  })

  it("of a missing ConfigMap keeps its Pod waiting, with FailedMount events, until the ConfigMap exists", () => {
    const transcript = node()
    const spec = {
      volumes: [{ name: "config", configMap: { name: "settings", items: [{ key: "colour", path: "keys/colour" }] } }],
      containers: [
        shell("cat /etc/config/keys/colour; sleep 600", {
          volumeMounts: [{ name: "config", mountPath: "/etc/config" }],
        }),
      ],
    }
    const waiting = transcript.execute(`${pod("needs", spec)}\nrun 5s`)
    expect(linesMatching(waiting, /FailedMount/)).toMatchInlineSnapshot(`
      "  12.05  needs FailedMount: MountVolume.SetUp failed for volume "config" : configmap "settings" not found
        12.55  needs FailedMount x2: MountVolume.SetUp failed for volume "config" : configmap "settings" not found
        13.55  needs FailedMount x3: MountVolume.SetUp failed for volume "config" : configmap "settings" not found
        15.55  needs FailedMount x4: MountVolume.SetUp failed for volume "config" : configmap "settings" not found"
    `)
    expect(statusOf(transcript, "needs").containerStatuses?.[0]?.state).toEqual({
      waiting: { reason: "ContainerCreating" },
    })
    const later = transcript.execute(`${post("ConfigMap", "settings", { data: { colour: "blue" } })}\nrun 10s`)
    expect(linesMatching(later, /FailedMount|Started/)).toMatchInlineSnapshot(
      `"  20.60  needs/main Started: Container started"`,
    )
    expect(logOf(transcript, "needs")).toEqual(["blue"])
  })

  it("that is still unmounted after two minutes gets no Event for the timeout @medium", () => {
    const transcript = node()
    const spec = {
      volumes: [
        { name: "config", configMap: { name: "nowhere" } },
        { name: "key", secret: { secretName: "neither" } },
      ],
      containers: [shell("sleep 600")],
    }
    const lines = transcript.execute(`${pod("needs", spec)}\nrun 130s`)
    expect(lines).toContain("FailedMount: MountVolume.SetUp failed")
    expect(lines).not.toContain("Unable to attach")
  })

  it("of a ConfigMap is updated in the running container at the Pod's next sync, but a subPath mount is not @medium", () => {
    const transcript = node()
    const mounts = {
      volumeMounts: [
        { name: "config", mountPath: "/whole" },
        { name: "config", mountPath: "/part", subPath: "colour" },
      ],
    }
    const spec = {
      volumes: [{ name: "config", configMap: { name: "settings" } }],
      containers: [shell("while true; do cat /whole/colour /part; sleep 10; done", mounts)],
    }
    transcript.execute(
      `${post("ConfigMap", "settings", { data: { colour: "blue " } })}\n${pod("reader", spec)}\nrun 20s\nPATCH ${base}/configmaps/settings {"data":{"colour":"red "}}\nrun 15s`,
    )
    expect(logOf(transcript, "reader").join("")).toMatch(/^(blue blue )+$/)
    transcript.execute("run 100s")
    expect(logOf(transcript, "reader").join("")).toMatch(/^(blue blue )+(red blue )+$/)
  })

  it("of type hostPath must match its declared type", () => {
    const transcript = node()
    const of = (type: string, path: string): object => ({
      restartPolicy: "Never",
      volumes: [{ name: "host", hostPath: { path, type } }],
      containers: [shell("echo kept >> /data/file", { volumeMounts: [{ name: "host", mountPath: "/data" }] })],
    })
    const lines = transcript.execute(
      `${pod("refused", of("Directory", "/nowhere"))}\nrun 2s\n${pod("writes", of("DirectoryOrCreate", "/data"))}\nrun 5s\n${pod("again", of("Directory", "/data"))}\nrun 5s`,
    )
    expect(linesMatching(lines, /refused FailedMount: /).slice(9)).toBe(
      'refused FailedMount: MountVolume.SetUp failed for volume "host" : hostPath type check failed: /nowhere is not a directory',
    )
    const host = nodeOf(transcript)
    expect(host?.disk.view.get("/data/file")).toBe("kept\nkept\n")
  })

  it("is read-only if the kubelet generates it, and gets a warning if its type is not simulated", () => {
    const transcript = node()
    const spec = {
      restartPolicy: "Never",
      volumes: [
        { name: "config", configMap: { name: "settings" } },
        { name: "info", downwardAPI: { items: [{ path: "labels", fieldRef: { fieldPath: "metadata.labels" } }] } },
        { name: "claim", csi: { driver: "example.com" } },
      ],
      containers: [
        shell("echo a > /config/a; cat /info/labels; echo b > /claim/b && cat /claim/b", {
          volumeMounts: [
            { name: "config", mountPath: "/config" },
            { name: "info", mountPath: "/info" },
            { name: "claim", mountPath: "/claim" },
          ],
        }),
      ],
    }
    const lines = transcript.execute(
      `${post("ConfigMap", "settings", { data: { a: "x" } })}\nPOST ${base}/pods ${JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "stranger", labels: { zone: "a" } }, spec: { nodeName: "node-1", ...spec } })}\nrun 6s`,
    )
    expect(logOf(transcript, "stranger")).toEqual([
      "sh: can't create /config/a: Read-only file system",
      'topology.kubernetes.io/region="region-1"',
      'topology.kubernetes.io/zone="zone-a"',
      'zone="a"b',
    ])
    expect(linesMatching(lines, /NotSimulated/).slice(9)).toBe(
      "stranger NotSimulated: volume claim (csi): not simulated; the containers see an empty directory",
    )
  })
})

describe("a container's environment", () => {
  it("comes from ConfigMaps, Secrets, the Pod and its container, and from the Services", () => {
    const transcript = node()
    const env = [
      { name: "COLOUR", valueFrom: { configMapKeyRef: { name: "settings", key: "colour" } } },
      { name: "KEY", valueFrom: { secretKeyRef: { name: "secret", key: "key" } } },
      { name: "NODE", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } },
      { name: "MEMORY", valueFrom: { resourceFieldRef: { resource: "limits.memory", divisor: "1Mi" } } },
      { name: "ABSENT", valueFrom: { configMapKeyRef: { name: "nowhere", key: "x", optional: true } } },
      {
        name: "ALL",
        value: "$(COLOUR) $(KEY) $(NODE) $(MEMORY) $(IN_size) $(ABSENT) $(WEB_SERVICE_HOST):$(WEB_PORT_80_TCP_PORT)",
      },
    ]
    const made = `${post("ConfigMap", "settings", { data: { colour: "blue", size: "9" } })}\n${post("Secret", "secret", { stringData: { key: "s3" } })}`
    const service = `POST ${base}/services ${JSON.stringify({ apiVersion: "v1", kind: "Service", metadata: { name: "web" }, spec: { clusterIP: "10.96.0.50", ports: [{ port: 80 }] } })}`
    transcript.execute(
      `${made}\n${service}\nrun 1s\n${pod("told", { restartPolicy: "Never", containers: [shell("echo $ALL", { env, envFrom: [{ prefix: "IN_", configMapRef: { name: "settings" } }], resources: { limits: { memory: "64Mi" } } })] })}\nrun 5s`,
    )
    expect(logOf(transcript, "told")).toEqual(["blue s3 node-1 64 9 $(ABSENT) 10.96.0.50:80"])
  })

  it("blocks container creation until a missing ConfigMap and key exist", () => {
    const transcript = node()
    const env = [{ name: "COLOUR", valueFrom: { configMapKeyRef: { name: "settings", key: "colour" } } }]
    const lines = transcript.execute(`${pod("needs", { containers: [shell("sleep 600", { env })] })}\nrun 5s`)
    expect(linesMatching(lines, /Error/).replaceAll(/^ *[\d.]+ */gm, "")).toMatchInlineSnapshot(`
      "needs/main Failed: Error: configmap "settings" not found
      needs: ip 10.244.0.2, main CreateContainerConfigError
      needs/main Failed x2: Error: configmap "settings" not found"
    `)
    expect(statusOf(transcript, "needs").containerStatuses?.[0]?.state).toEqual({
      waiting: { reason: "CreateContainerConfigError", message: 'configmap "settings" not found' },
    })
    transcript.execute(`${post("ConfigMap", "settings", { data: { size: "1" } })}\nrun 32s`)
    expect(statusOf(transcript, "needs").containerStatuses?.[0]?.state).toEqual({
      waiting: {
        reason: "CreateContainerConfigError",
        message: "couldn't find key colour in ConfigMap default/settings",
      },
    })
    transcript.execute(`PATCH ${base}/configmaps/settings {"data":{"colour":"red"}}\nrun 32s`)
    expect(statusOf(transcript, "needs").phase).toBe("Running")
  })
})

describe("a container's log", () => {
  it("has the output of the current and of the previous instance", () => {
    const transcript = node()
    transcript.execute(`${pod("crash", { containers: [shell("echo begins; sleep 4; echo ends; exit 1")] })}\nrun 8s`)
    expect([logOf(transcript, "crash"), logOf(transcript, "crash", "main", true)]).toEqual([
      ["begins"],
      ["begins", "ends"],
    ])
  })
})
