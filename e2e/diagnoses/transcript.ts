// Everything that Orrery says about what is wrong in a cluster, as text.
import { textAt } from "../../src/core/base/json-path.ts"
import { causesText, findingsText } from "../../src/messages/explanation-text.ts"
import { textOf } from "../../src/messages/format.ts"
import { pathText } from "../../src/messages/path-text.ts"
import { diagnose } from "../../src/teaching/diagnosis/diagnose.ts"
import { cardSnapshot, type ClusterSnapshot } from "../../src/teaching/diagnosis/facts/snapshot.ts"
import { causesBehind } from "../../src/teaching/diagnosis/leads.ts"
import { endOf, focusOf } from "../../src/teaching/path/contract.ts"
import { objectPath } from "../../src/teaching/path/object-path.ts"
import { snapshotOf } from "../../src/worker/fixtures/paths.ts"
import type { Fact } from "../../src/worker/protocol/diagram.ts"
import { viewGraph } from "../../src/worker/views/graph/graph.ts"
import { ObjectTracker } from "../../src/worker/views/object-changes.ts"
import type { HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"
import { etcdSnapshot } from "../../src/world/cluster/observe.ts"

const systemNamespaces = ["kube-system", "kube-public", "kube-node-lease"]

const factText = (fact: Fact | undefined): string =>
  typeof fact === "object"
    ? textOf(`views>fact>${fact.say}`, { ...fact.about, defaultValue: fact.template })
    : (fact ?? "")

/** Empty if there is no text. */
export const entry = (label: string, text: string): readonly string[] =>
  text === "" ? [] : text.split("\n").map((line, i) => `  ${(i === 0 ? label : "").padEnd(10)}${line}`.trimEnd())

function whyText(key: string, snapshot: ClusterSnapshot): string {
  const findings = diagnose(key, snapshot)
  return findings.blockers.length + findings.notes.length > 0 ? findingsText({ ...findings, checked: [] }) : ""
}

function stoppedPathText(key: string, snapshot: ClusterSnapshot): string {
  const path = objectPath(key, snapshot)
  return path?.tracks.some((track) => endOf(track) ?? focusOf(track)?.isSuspect) ? pathText(path) : ""
}

/** What a failed check of the object adds to its own finding, each with the place and value that it names. */
const feedbackText = (key: string, snapshot: ClusterSnapshot): string =>
  causesBehind([{ type: "object", key }], snapshot)
    .map((cause) => {
      const { field, object, value, command } = cause.claim ?? {}
      const named = [field, object, value, command].filter(Boolean).join(", ")
      return causesText([cause]) + (named && ` [${named}]`)
    })
    .join("\n")

/** An object that another one controls has only its card, because the rest repeats what is said of its owner. */
export function transcriptOf(cluster: HeadlessCluster): readonly string[] {
  const { kernel } = cluster
  const snapshot = snapshotOf(cluster)
  const objects = new ObjectTracker(kernel.setup.epochMicros)
  objects.replaceAll(etcdSnapshot(kernel)?.changes ?? [])
  const graph = viewGraph(objects, systemNamespaces, {}, { cluster: cardSnapshot(kernel) })
  const cards = new Map(graph.objects.map(({ key, problem }) => [key, factText(problem)]))
  const isDiagnosed = (key: string): boolean => {
    const object = objects.all.get(key)
    const isControlled = JSON.stringify(object?.["metadata"] ?? {}).includes('"controller":true')
    return !isControlled && !systemNamespaces.includes(textAt(object, "metadata", "namespace"))
  }
  const keys = [...objects.all.keys()].filter((key) => cards.has(key) || /^(nodes|namespaces)\//.test(key))
  return keys.toSorted().flatMap((key) => {
    const others = (): readonly string[] => [
      ...entry("Path", stoppedPathText(key, snapshot)),
      ...entry("Why?", whyText(key, snapshot)),
      ...entry("Feedback", feedbackText(key, snapshot)),
    ]
    const lines = [...entry("Card", cards.get(key) ?? ""), ...(isDiagnosed(key) ? others() : [])]
    return lines.length > 0 ? [key, ...lines.map((line) => line.replaceAll(/\b\d\d:\d\d:\d\d\b/g, "HH:MM:SS"))] : []
  })
}
