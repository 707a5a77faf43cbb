// Why a container's image is not on its node.
import { nameOf } from "../../../../core/base/json-path.ts"
import { seconds, type Micros } from "../../../../core/base/time.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { defineError, withMeaning, type KnownError } from "../../errors.ts"
import { alone, describe, fact, listed, pair, type Evidence } from "../../evidence.ts"
import { containerCard, containerEvents, containerField, specField, type PodCase } from "../../facts/pod-case.ts"
import { podKey } from "../../facts/pods.ts"
import { cardText, words, type Values, type Words } from "../../phrases.ts"
import { clockAt, sinceOf } from "../../rule.ts"
import { firstSentence } from "../cards.ts"

const notPulled = defineCause("not/image", {
  text: {
    default: "Image {{image}} for container {{container}} could not be pulled: {{message}}",
    never: "Image {{image}} for container {{container}} is unavailable, and the kubelet will not pull it: {{message}}",
    again_one:
      "Image {{image}} for container {{container}} could not be pulled. The kubelet tried at {{last}} and is backing off until {{next}}. Error: {{message}}",
    again_other:
      "Image {{image}} for container {{container}} could not be pulled. The kubelet tried {{count}} times, most recently at {{last}}, and is backing off until {{next}}. Error: {{message}}",
  },
  gate: "image",
})

/** Marks what it leaves out of a long path or a digest, because the mistake may be there. */
const abbreviated = ({ image }: Values): Values => ({
  image: String(image)
    .replace(/^.{12,}\//, "…/")
    .replace(/@.+/, "@…"),
})

const pullFailedCard = cardText("pullFailed", "Cannot pull {{image}}")
const pullDeniedCard = cardText("pullDenied", "Image {{image}} is private or does not exist")
const imageNotFoundCard = cardText("imageNotFound", "Image {{image}} not found")
const unreachableCard = cardText("registryUnreachable", "Cannot reach the registry")

// The error repeats the image's name, so each pattern has a space, which a name cannot have.
const pullErrors: readonly KnownError<PodCase>[] = [
  defineError("cause/pull-denied", {
    pattern: /access denied|is denied|authentication required|auth credentials|401 Unauthorized|403 Forbidden/,
    text: "The registry refuses to serve {{image}}. Its name is wrong, or the Pod lacks a valid image pull secret.",
    names: { field: "imagePullSecrets", value: "image" },
    card: (about) => pullDeniedCard(abbreviated(about)),
    evidence: deniedEvidence,
  }),
  defineError("cause/no-platform", {
    pattern: /no match for platform|no matching manifest|no image found in image index/,
    text: "The image {{image}} was not built for the node's platform, linux/amd64.",
    evidence: (it) => answerEvidence(it, "no match for platform"),
  }),
  defineError("cause/not-pushed", {
    pattern: /registry\.internal\/.*(not found|manifest unknown)/,
    text: "The registry has no image {{image}}. Check its name and tag, and that it was pushed.",
    names: { field: "image", command: "docker push", value: "image" },
    card: (about) => imageNotFoundCard(abbreviated(about)),
    evidence: (it) => answerEvidence(it, "not found"),
  }),
  defineError("cause/no-such-image", {
    pattern: /not found|manifest unknown/,
    text: "The registry has no image {{image}}. Check its name and tag.",
    names: { field: "image", value: "image" },
    card: (about) => imageNotFoundCard(abbreviated(about)),
    evidence: (it) => answerEvidence(it, "not found"),
  }),
]

export const registryDown: KnownError<PodCase> = defineError("cause/registry-down", {
  pattern: /dial tcp| timeout|deadline exceeded|connection refused|no such host|= Unavailable/i,
  text: "The node cannot reach the registry to pull {{image}}.",
  card: () => unreachableCard({}),
  evidence: (it) => answerEvidence(it, words("no-answer")),
})

const firstBackOff = seconds(10)
const backOffMax = seconds(300)

/** The registry's error, the last attempt and the next one. The kubelet's back-off doubles up to five minutes. */
export function failedPull(it: PodCase, error: string): Reason {
  const { pod, container, ctx } = it
  const tries = containerEvents(it).filter(
    (event) => event.reason === "Failed" && event.message.startsWith("Failed to pull image"),
  )
  const last = sinceOf(ctx, tries.at(-1)?.last ?? "")
  const count = tries.reduce((sum, each) => sum + each.count, 0)
  const backOff = Math.min(backOffMax, firstBackOff * (1 << Math.min(10, count - 1)))
  const message = error.replace(/^Back-off pulling image "[^"]*": (?:ErrImagePull: )?/, "")
  const about = {
    container: container.name,
    image: container.image ?? "",
    message,
    ...(last !== undefined && {
      count,
      last: clockAt(ctx, last),
      next: clockAt(ctx, (last + backOff) as Micros),
      context: "again",
    }),
  }
  const symptom = notPulled(about, podKey(pod), {
    since: sinceOf(ctx, tries[0]?.last ?? ""),
    card: pullFailedCard(abbreviated(about)),
    evidence: () => answerEvidence(it, message),
  })
  return withMeaning(symptom, [...pullErrors, registryDown], it)
}

/** The image's name is not valid, or the Pod forbids a pull. */
export function noPull(it: PodCase, message: string): Reason {
  const { pod, container } = it
  return notPulled(
    { container: container.name, image: container.image ?? "", message, context: "never" },
    podKey(pod),
    {
      card: firstSentence(message),
      evidence: () => (container.imagePullPolicy === "Never" ? neverEvidence(it) : answerEvidence(it, message)),
    },
  )
}

const registryOf = (image = ""): string => /^([^/]*[.:][^/]*)\//.exec(image)?.[1] ?? "docker.io"

/** The image that the container asks for. */
export const imageEvidence = (it: PodCase): Evidence => ({
  cards: [containerCard(it)],
  rows: [alone(fact("image", it.container.image))],
  field: containerField(it, "image"),
  command: describe(it.pod),
})

function answerEvidence(it: PodCase, answer: Words): Evidence {
  const { image } = it.container
  return {
    ...imageEvidence(it),
    cards: [containerCard(it), { kind: words("registry"), name: registryOf(image) }],
    rows: [pair(fact("image", image), fact(words("answers"), answer), false)],
  }
}

const neverEvidence = (it: PodCase): Evidence => ({
  cards: [containerCard(it), { kind: "Node", name: it.pod.spec.nodeName ?? "" }],
  rows: [
    pair(fact("image", it.container.image), fact(words("has-image"), words("no")), false),
    alone(fact("imagePullPolicy", "Never"), true),
  ],
  field: containerField(it, "imagePullPolicy"),
  command: describe(it.pod),
})

function deniedEvidence(it: PodCase): Evidence {
  const { pod, ctx, container } = it
  const denied = answerEvidence(it, "access denied")
  const existing = ctx.list("secrets", pod.metadata.namespace).map(nameOf)
  const secrets = (pod.spec.imagePullSecrets ?? []).map(({ name = "" }) => name)
  const missing = secrets.find((name) => !existing.includes(name))
  const credentials = fact(
    "imagePullSecrets",
    missing === undefined ? listed(secrets) : words("missing", { name: missing }),
  )
  // Docker Hub gives the same answer for a name that it does not have, which is the more common mistake there.
  const suspectsName = registryOf(container.image) === "docker.io" && secrets.length === 0
  return {
    ...denied,
    rows: [...denied.rows, alone(credentials, !suspectsName)],
    field: suspectsName ? denied.field : specField(pod, "imagePullSecrets", ctx),
  }
}
