import { expect, test } from "vitest"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { completions, type CompletionContext } from "./completion.ts"

const objects: Readonly<Record<string, readonly string[]>> = {
  "pods default": ["web-1", "web-2"],
  "pods shop": ["till-1"],
  "nodes ": ["node-1", "node-2"],
  "deployments default": ["web"],
  "namespaces ": ["default", "shop"],
}
const ctx: CompletionContext = {
  namespace: "default",
  types: { ...builtinRegistry, all: builtinRegistry.kinds },
  names: ({ plural }, namespace) => objects[`${plural} ${namespace}`] ?? [],
  paths: (written) => ["shop/", "web.yaml"].filter((path) => path.startsWith(written)),
  contexts: () => ["home", "work"],
  containers: (pod, namespace) => (pod === "web-1" && namespace === "default" ? ["nginx", "log"] : []),
}

function after(line: string): readonly string[] {
  const words = line.split(" ")
  return completions(words.slice(0, -1), words.at(-1) ?? "", ctx).map(({ text }) => text)
}

test.each([
  ["rol", ["rollout"]],
  ["rollout u", ["undo"]],
  ["rollout status dep", ["deployments"]],
  ["rollout status deployments ", ["web"]],
  ["create secret t", ["tls"]],
  ["get po", ["pods", "poddisruptionbudgets", "podtemplates"].toSorted()],
  ["get pods ", ["web-1", "web-2"]],
  ["get po web-", ["web-1", "web-2"]],
  ["get pods web-1 ", ["web-2"]],
  ["get pod/web", ["pod/web-1", "pod/web-2"]],
  ["get pods -n sh", ["shop"]],
  ["get pods -n shop ", ["till-1"]],
  ["get --namespace=shop pods ", ["till-1"]],
  ["get pods --namespace=s", ["--namespace=shop"]],
  ["get pods -o ya", ["yaml"]],
  ["scale deployments/web --rep", ["--replicas="]],
  ["get pods --all-n", ["--all-namespaces"]],
  ["apply -f ", ["shop/", "web.yaml"]],
  ["create configmap web --from-file=w", ["--from-file=web.yaml"]],
  ["cordon ", ["node-1", "node-2"]],
  ["describe node node-2 node-", ["node-1"]],
  ["config use-context ", ["home", "work"]],
  ["get pods --context=w", ["--context=work"]],
  ["get nonsense ", []],
  ["nonsense ", []],
] as const)("completes kubectl %s to %j", (line, texts) => expect(after(line)).toEqual(texts))

test("labels resource type completions with their kind", () =>
  expect(completions(["get"], "replicas", ctx)).toEqual([{ text: "replicasets", what: "ReplicaSet" }]))
