import { expect, test } from "vitest"
import { evidenceProblems, missingEvidence } from "./evidence.ts"

/** Its commands print `outputs` in turn, and then the last one again. */
function clusterPrinting(outputs: readonly string[], question = "culprit") {
  let count = 0
  return {
    command: () => ({ output: outputs[count++] ?? outputs.at(-1) }),
    run: () => undefined,
    reader: { monitoring: () => ({ type: "absent" }) },
    scenarioRun: { diagnosis: { question, culprits: [{ type: "object", key: "deployments/shop/cart" }] } },
  } as never
}

const evidence = [{ run: "kubectl get pods", shows: "OOMKilled" }]
const incident = (message: string, edition = 3) =>
  ({
    application: { title: "the cart shop" },
    symptom: { message, task: "" },
    causes: [{ evidence }],
    plan: { code: { edition } },
  }) as never

test("evidence is looked for three times", () => {
  expect(missingEvidence(clusterPrinting(["", "", "OOMKilled"]), evidence)).toEqual([])
  expect(missingEvidence(clusterPrinting(["", "", "Error", "OOMKilled"]), evidence)).toEqual([
    'kubectl get pods does not show "OOMKilled":\nError',
  ])
})

test.each([
  ["Users of the cart shop see errors", []],
  ["carts, mini-cart and minicart are slow", []],
  ["cart is down", ['the alert names the culprit deployments/shop/cart; set "question: cause"']],
  ["A Pod is OOMKilled", ['the alert already shows the evidence "OOMKilled"']],
])("the alert %j", (message, problems) => {
  expect(evidenceProblems(clusterPrinting(["cart OOMKilled"]), incident(message))).toEqual(problems)
})

test("an alert may name the culprit in an early edition, or if the question is about the cause", () => {
  expect(evidenceProblems(clusterPrinting(["OOMKilled"]), incident("cart is down", 2))).toEqual([])
  expect(evidenceProblems(clusterPrinting(["OOMKilled"], "cause"), incident("cart is down"))).toEqual([])
})

test("the evidence must print a culprit", () => {
  expect(evidenceProblems(clusterPrinting(["OOMKilled"]), incident("Errors"))).toEqual([
    "no command of the evidence prints a culprit: deployments/shop/cart",
  ])
})
