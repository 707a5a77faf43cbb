// The rules that turn a stop into a finding, on hand-built gates.
import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { object, pod, workloadOf } from "../../../dev/testing/preparation.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import { alone, fact } from "../../../teaching/diagnosis/evidence.ts"
import type { GateName } from "../../../teaching/diagnosis/gates.ts"
import { words, type Words } from "../../../teaching/diagnosis/phrases.ts"
import type { Gate, Track } from "../../../teaching/path/contract.ts"
import type { Assumption, Choices } from "../../../teaching/resilience/assumptions/contract.ts"
import { fieldIn } from "../../../teaching/resilience/assumptions/preparation.ts"
import type { Finding } from "../../protocol/start-test.ts"
import { withoutFaults } from "./bypass.ts"
import { doubtAbout } from "./doubts.ts"
import { findingsIn, withoutRepeats } from "./findings.ts"
import { forReader, type Reader } from "./for-reader.ts"
import { converted } from "./removed-versions.ts"
import type { Run } from "./run.ts"

interface Stop {
  readonly path?: string
  readonly value?: Words
  readonly cause?: Partial<Gate["cause"]>
  readonly of?: JsonObject
}

const stop = (name: GateName, { path = "", value = "x", cause = {}, of = pod() }: Stop = {}): Gate => ({
  name,
  state: "stopped",
  sentences: ["Why."],
  cause: { subject: "services/default/web", ...cause },
  evidence: {
    cards: [
      { kind: "Pod", name: "web" },
      { kind: "Pod", name: "web-abc" },
    ],
    rows: [alone(fact(words("last-log"), value))],
    field: fieldIn(of, path),
  },
})
const trackOf = (gate: Gate): Track => ({ id: "", subject: "pod", label: "", gates: [gate] })
const findingOf = (gate: Gate, line = 1): Finding => ({ line, isCertain: true, track: trackOf(gate) })
const assuming = (more: Partial<Assumption>): Assumption => ({ id: "a", text: "", symptoms: [], fields: [], ...more })
const [otherInput, port, exit] = [
  assuming({ changesInput: true }),
  assuming({ control: "port" }),
  assuming({ control: "exitCode" }),
]

test.each<[Gate, readonly Assumption[], Assumption | boolean]>([
  [stop("environment"), [otherInput], false],
  [stop("created"), [], false],
  [stop("created", { value: "failed calling webhook" }), [], true],
  [stop("created", { cause: { certainty: "doubtful" } }), [], true],
  [{ ...stop("admission"), evidence: undefined }, [], true],
  [stop("scheduled", { path: "spec.accessModes" }), [], false],
  [stop("scheduled", { path: "spec.nodeSelector" }), [], true],
  [stop("volumes", { path: "spec.volumes[v].secret.items" }), [], false],
  [stop("volumes", { path: "spec.volumes[v]" }), [], true],
  [stop("network", { path: "spec.containers" }), [], false],
  [stop("network"), [], true],
  [stop("image", { value: "ngnix:1.27" }), [], false],
  [stop("image", { value: "Not An Image" }), [], false],
  [stop("image", { value: "nginx:1.99" }), [], true],
  [stop("port"), [], false],
  [stop("port", { cause: { certainty: "certain" } }), [port], false],
  [stop("port"), [otherInput, port], port],
  [stop("port", { value: words("none") }), [], true],
  [stop("running"), [port], false],
  [stop("running", { cause: { certainty: "certain" } }), [otherInput], false],
  [stop("running"), [exit, otherInput], otherInput],
  [stop("running"), [exit], true],
  [stop("running", { value: "wget: bad address 'db'" }), [], true],
  [{ ...stop("init"), state: "waiting" }, [], true],
  [stop("route"), [], true],
])("a stop is a certain fault only if no other cluster could pass it: %#", (gate, assumptions, doubt) => {
  expect(doubtAbout(gate, { assumptions, object: pod() })).toBe(doubt)
})

test("a crash is in doubt if the Pod has a claim, which is empty here", () => {
  const user = pod("volumes: [{persistentVolumeClaim: {claimName: a}}]")
  expect(doubtAbout(stop("running"), { assumptions: [], object: user })).toBe(true)
})

const reader: Reader = {
  objects: [workloadOf("Deployment", pod())],
  lineAt: ({ path }) => (path === "" ? 1 : 7),
  hideSecrets: (text) => text.replaceAll("hunter2", "[hidden]"),
}

describe("a finding", () => {
  const found = (gate: Gate, assumptions: readonly Assumption[] = [], choices: Choices = {}) =>
    findingsIn(
      { tracks: [{ track: trackOf(gate), object: pod(), assumptions }], choices, assumptions: [] } as unknown as Run,
      reader,
    )

  test("quotes the log of a crash, and names the assumption that it may follow from", () => {
    const crash = stop("running", { path: "spec", cause: { logsCommand: "kubectl logs web" } })
    const sentences = ["Why.", { say: "path/log-says", about: { line: "x" } }, { say: "path/assumed" }]
    expect(found(crash, [otherInput])).toMatchObject([
      { line: 7, isCertain: false, track: { gates: [{ isSuspect: true, sentences }] } },
    ])
  })

  test("is certain once the reader has stated what it depends on", () => {
    expect(found(stop("running"), [exit], { a: 1 })).toMatchObject([{ isCertain: true }])
    expect(found(stop("created", { cause: { certainty: "doubtful" } }), [exit], { a: 1 })).toMatchObject([
      { isCertain: false },
    ])
  })

  test("is not made of a wait, or of a Service whose Pods have their own reason", () => {
    const ofPods = stop("pods", { cause: { subject: "pods/default/web" } })
    for (const gate of [
      { ...stop("init"), state: "waiting" } as const,
      ofPods,
      stop("pods", { cause: { certainty: "harmless" } }),
    ])
      expect(found(gate)).toEqual([])
  })

  test("is listed once for a line, a gate and a field", () => {
    const distinct = [
      findingOf(stop("port")),
      findingOf(stop("port"), 2),
      findingOf(stop("pods")),
      findingOf(stop("port", { path: "a" })),
    ]
    expect(withoutRepeats([...distinct, findingOf(stop("port", { value: "other" }))])).toEqual(distinct)
  })

  test("has no generated name, and no Secret's value", () => {
    const name = "web-5d7f9c6b8-x2k4z"
    const gate: Gate = {
      ...stop("running"),
      sentences: ["hunter2", words("a", { pod: name, container: "hunter2", message: "hunter2", other: `my-${name}` })],
      evidence: {
        cards: [{ kind: "Pod", name }],
        rows: [alone(fact("a", "hunter2")), alone(fact("image", words("a", { command: "hunter2" })))],
        command: `kubectl logs ${name}`,
      },
    }
    expect(forReader(trackOf(gate), reader).gates[0]).toMatchObject({
      sentences: [
        "[hidden]",
        { about: { pod: "web-…", container: "[hidden]", message: "[hidden]", other: `my-${name}` } },
      ],
      evidence: {
        cards: [{ name: "web-…" }],
        rows: [{ left: { value: "[hidden]" } }, { left: { value: { about: { command: "[hidden]" } } } }],
        command: "kubectl logs -l app=web",
      },
    })
  })
})

test.each([
  [
    "spec.volumes[b].secret.secretName",
    pod("volumes: [{name: a}, {name: b, secret: {}}]"),
    pod("volumes: [{name: a}, {name: b, emptyDir: {}}]"),
  ],
  ["spec.containers[c].image", pod(), pod("", "", "registry.example.com/stand-in:1")],
  ["spec.containers[c].env[A].valueFrom", pod("", "env: [{name: A}, {name: B}]"), pod("", "env: [{name: B}]")],
  ["spec.containers[c].livenessProbe.httpGet", pod("", "livenessProbe: {httpGet: {}}"), pod()],
  ["spec.nodeSelector", pod("nodeSelector: {a: b}"), pod()],
  ["spec.containers[c].command", pod("", "command: [a]"), undefined],
  [
    "spec.selector[app]",
    object("Service", "s", "spec: {selector: {app: wbe}}"),
    object("Service", "s", "spec: {selector: {app: web}}"),
  ],
  ["spec.ports", object("Service", "s", "spec: {ports: []}"), undefined],
])("a fault at %s is taken out of a copy, if the rest can run without it", (path, before, after) => {
  const other = workloadOf("Deployment", pod("nodeSelector: {a: b}"))
  expect(withoutFaults([before, other], [findingOf(stop("running", { path, of: before }))])).toEqual(
    after && [after, other],
  )
})

test.each([
  ["batch/v1beta1, kind: CronJob, spec: {schedule: a}", "batch/v1"],
  ["apps/v1beta2, kind: DaemonSet, spec: {selector: {}}", "apps/v1"],
  [
    "extensions/v1beta1, kind: Deployment, spec: {template: {metadata: {labels: {a: b}}}}",
    "apps/v1, spec: {selector: {matchLabels: {a: b}}}",
  ],
  [
    "networking.k8s.io/v1beta1, kind: Ingress, spec: {backend: {serviceName: a, servicePort: http}, rules: [{host: a}, {http: {paths: [{backend: {serviceName: b, servicePort: 80}}]}}]}",
    "networking.k8s.io/v1, spec: {backend: null, defaultBackend: {service: {name: a, port: {name: http}}}, rules: [{host: a}, {http: {paths: [{pathType: ImplementationSpecific, backend: {service: {name: b, port: {number: 80}}}}]}}]}",
  ],
  ["apps/v2, kind: Deployment", undefined],
  ["example.com/v1beta1, kind: Deployment", undefined],
  ["policy/v1beta1, kind: PodSecurityPolicy", undefined],
])("only a removed version of a served kind is converted: %#", (old, changes) => {
  expect(converted(yamlObject(`apiVersion: ${old}`))?.object).toEqual(
    changes && yamlObject(`apiVersion: ${old}`, `apiVersion: ${changes}`),
  )
})
