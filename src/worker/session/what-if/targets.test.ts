import { expect, test } from "vitest"
import type { Input } from "../../../core/sim/recording.ts"
import { SetupTargets } from "./targets.ts"

test.each([
  ["default/Pod/web", "", ["kubectl apply -f -"]],
  ["prod/Pod/web", "prod", ["kubectl apply -f -"]],
  ["prod/Pod/web", "", ["kubectl create ns prod; kubectl -n prod apply -f -"]],
  ["prod/Pod/web", "", ["kubectl config set-context --current --namespace=prod; kubectl apply -f -"]],
  ["prod/Pod/web", "", ["cat > web.yaml", "kubectl apply -f ./web.yaml -n prod"]],
  ["/Node/web", "", ["kubectl apply -n prod -f -"]],
])("finds %s for the namespace field %j and %j", (key, namespace, lines) => {
  const inputs = lines.map((line, i) => ({ number: i + 1, body: { type: "terminal/line", run: line, line } }) as Input)
  const text = JSON.stringify({ apiVersion: "v1", kind: key.split("/")[1], metadata: { name: "web", namespace } })
  const targets = new SetupTargets(inputs, [{ kind: "Node", namespaced: false }])
  expect(targets.of({ input: inputs[0]!, text })).toEqual([key])
})
