import { nameOf } from "../../../../core/base/json-path.ts"
import type { Evidence, Words } from "../../../path/contract.ts"
import { alone, describe, fact, listed, pair, words } from "../../evidence.ts"
import { causeValue, containerCard, containerField, specField, type PodCase } from "../../facts/pod-case.ts"

const registryOf = (image: string): string => /^([^/]*[.:][^/]*)\//.exec(image)?.[1] ?? "docker.io"

/** What the registry has answered, by the cause. */
const answers: Readonly<Record<string, Words>> = {
  "cause/no-such-image": "not found",
  "cause/not-pushed": "not found",
  "cause/no-platform": "no match for platform",
  "cause/pull-denied": "access denied",
  "cause/registry-down": words("no-answer"),
}

export function imageEvidence(it: PodCase): Evidence | undefined {
  const { pod, ctx, container, cause } = it
  const { image = "", imagePullPolicy } = container
  const asked = fact("image", image)
  const [field, command] = [containerField(it, "image"), describe(pod)]
  if (!cause || cause.say === "not/starting")
    return { cards: [containerCard(it)], rows: [alone(asked)], field, command }
  if (imagePullPolicy === "Never")
    return {
      cards: [containerCard(it), { kind: "Node", name: pod.spec.nodeName ?? "" }],
      rows: [pair(asked, fact(words("has-image"), words("no")), false), alone(fact("imagePullPolicy", "Never"), true)],
      field: containerField(it, "imagePullPolicy"),
      command,
    }
  const cards = [containerCard(it), { kind: words("registry"), name: registryOf(image) }] as const
  const answer = pair(asked, fact(words("answers"), answers[cause.say] ?? causeValue(it, "message")), false)
  if (cause.say !== "cause/pull-denied") return { cards, rows: [answer], field, command }
  const existing = ctx.list("secrets", pod.metadata.namespace).map(nameOf)
  const secrets = (pod.spec.imagePullSecrets ?? []).map(({ name = "" }) => name)
  const missing = secrets.find((name) => !existing.includes(name))
  const credentials = fact(
    "imagePullSecrets",
    missing === undefined ? listed(secrets) : words("missing", { name: missing }),
  )
  // Docker Hub gives the same answer for a name that it does not have, which is the more common mistake there.
  const suspectsName = registryOf(image) === "docker.io" && secrets.length === 0
  return {
    cards,
    rows: [answer, alone(credentials, !suspectsName)],
    field: suspectsName ? field : specField(pod, "imagePullSecrets", ctx),
    command,
  }
}
