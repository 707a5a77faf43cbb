// The mock engine's answers to "Why?" questions.
import { seconds, type Micros } from "../../../src/core/base/time.ts"
import type { Reason } from "../../../src/teaching/diagnosis/cause.ts"
import type { Explanation, Question, Sentence } from "../../../src/teaching/why/contract.ts"

const defaults = { tone: "normal", interesting: true } as const
const sentence = (
  at: number,
  event: number,
  say: string,
  about: Sentence["about"],
  subject: string,
  rest: Partial<Sentence> = {},
): Sentence => ({ ...defaults, at: seconds(at), event, say, about, subject, read: [], ...rest })
/** The engine sends the text of a cause with it. */
const templates: Readonly<Record<string, string>> = {
  "not/fits-nowhere": "The scheduler found no node for {{name}}: {{message}}",
  "not/node-refuses": "{{node}}: {{reason}} ({{plugin}})",
  "not/pod": "{{name}} is not ready.",
  "not/kubelet-silent": "The status of {{name}} is stale: the kubelet on {{node}} is not reporting.",
  "not/node-silent": "The kubelet on {{name}} has not renewed its Lease since {{renewed}}.",
  "not/machine": "The machine {{host}} is off. The control plane sees only missed heartbeats.",
  "not/probe": "Container {{container}} is running, but its {{probe}} probe has failed {{count}} times: {{message}}",
}
const reason = (
  say: string,
  about: Reason["about"],
  subject: string,
  since?: Micros,
  reasons: readonly Reason[] = [],
): Reason => ({ say, about, subject, template: templates[say], since, reasons })

const set = "replicasets/default/web-5d7f8c9b4f"
const ready = "pods/default/web-5d7f8c9b4f-x2k4q"
const waiting = "pods/default/waits-alone"

const running: Explanation = {
  subject: ready,
  causes: [],
  notes: [],
  checked: [],
  blockers: [],
  chains: [
    {
      titleKey: "why>here",
      sentences: [
        sentence(602.4, 104, "pod/created", { name: "web-5d7f8c9b4f-x2k4q" }, ready),
        sentence(
          602.39,
          103,
          "replicaset/too-few",
          { name: "web-5d7f8c9b4f", count: 3, missing: 1, present: 2, context: "one" },
          set,
          {
            read: [
              { kind: "ReplicaSet", namespace: "default", name: "web-5d7f8c9b4f", revision: "812" },
              { kind: "Pod", namespace: "default", name: "web-5d7f8c9b4f-zr8wk", revision: "790" },
            ],
          },
        ),
        sentence(540, 101, "host/crash", { host: "node-2" }, "hosts/node-2", { tone: "learner" }),
      ],
    },
    {
      titleKey: "why>placed",
      sentences: [sentence(602.41, 105, "pod/scheduled", { name: "web-5d7f8c9b4f-x2k4q", node: "node-1" }, ready)],
    },
  ],
}

const pending: Explanation = {
  subject: waiting,
  chains: [
    {
      titleKey: "why>here",
      sentences: [
        sentence(600, 90, "terminal/line", { line: "kubectl apply -f -" }, "hosts/laptop", { tone: "learner" }),
      ],
    },
  ],
  causes: [],
  notes: [],
  checked: [],
  blockers: [
    reason(
      "not/fits-nowhere",
      { name: "waits-alone", message: "0/3 nodes are available: 1 node(s) were unschedulable, 2 Insufficient cpu." },
      waiting,
      seconds(601),
      [
        reason(
          "not/node-refuses",
          { node: "node-1", plugin: "NodeResourcesFit", reason: "Insufficient cpu" },
          "nodes/node-1",
        ),
        reason(
          "not/node-refuses",
          { node: "node-3", plugin: "NodeResourcesFit", reason: "Insufficient cpu, Insufficient memory" },
          "nodes/node-3",
        ),
        reason(
          "not/node-refuses",
          { node: "node-4", plugin: "NodeUnschedulable", reason: "node(s) were unschedulable" },
          "nodes/node-4",
        ),
      ],
    ),
  ],
}

const serving: Explanation = {
  subject: "services/default/web",
  chains: [],
  causes: [],
  notes: [],
  checked: [],
  blockers: [
    reason("not/pod", { name: "web-5d7f8c9b4f-9pl2d" }, "pods/default/web-5d7f8c9b4f-9pl2d", seconds(594), [
      reason(
        "not/kubelet-silent",
        { name: "web-5d7f8c9b4f-9pl2d", node: "node-2" },
        "pods/default/web-5d7f8c9b4f-9pl2d",
        seconds(554),
        [
          reason("not/node-silent", { name: "node-2", renewed: "12:09:14" }, "nodes/node-2", seconds(554), [
            reason("not/machine", { host: "node-2", context: "down" }, "hosts/node-2"),
          ]),
        ],
      ),
    ]),
    reason("not/pod", { name: "web-5d7f8c9b4f-c4ghn" }, "pods/default/web-5d7f8c9b4f-c4ghn", seconds(650), [
      reason(
        "not/probe",
        {
          container: "nginx",
          probe: "readiness",
          message: "Readiness probe failed: HTTP probe failed with statuscode: 404",
          count: 12,
        },
        "pods/default/web-5d7f8c9b4f-c4ghn",
        seconds(750),
      ),
    ]),
  ],
}

/** The answer to a question: undefined if no cause is known, and "never" if the request must stay unanswered. */
export function explain(question: Question): Explanation | "never" | undefined {
  if (question.type === "condition") return "never"
  if (question.type === "event")
    return {
      subject: "",
      causes: [],
      notes: [],
      checked: [],
      blockers: [],
      chains: [{ titleKey: "why>state", sentences: running.chains[0]?.sentences.slice(1) ?? [] }],
    }
  return [running, pending, serving].find(({ subject }) => subject === question.key)
}
