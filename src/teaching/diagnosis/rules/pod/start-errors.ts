// Why the kubelet or the runtime cannot start a container.
import { textAt } from "../../../../core/base/json-path.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { defineError, withMeaning, type KnownError } from "../../errors.ts"
import { alone, describe, fact, pair, type Evidence } from "../../evidence.ts"
import { containerCard, containerEvents, containerField, specField, type PodCase } from "../../facts/pod-case.ts"
import { podKey } from "../../facts/pods.ts"
import { cardText, words, type Values, type Words } from "../../phrases.ts"
import { sinceOf } from "../../rule.ts"
import { firstSentence } from "../cards.ts"
import { failedRunEvidence } from "./last-run.ts"
import { environmentErrors } from "./sources.ts"

const notStarted = defineCause("not/container", {
  text: "The kubelet cannot start {{container}}: {{reason}}. {{message}}",
  gate: "running",
})

export const startFailedCard = cardText("startFailed", "{{name}} could not start")

/** The runtime reports these when it starts the container's process. */
export const commandErrors: readonly KnownError<PodCase>[] = [
  defineError("cause/seccomp-denies", {
    pattern: /exec: "[^"]+": operation not permitted/,
    text: "Container {{container}} cannot start, because its seccomp profile denies a system call that it needs.",
  }),
  defineError("cause/not-executable", {
    pattern: /exec: "(?<file>[^"]+)".*permission denied/,
    text: "The command of container {{container}}, {{file}}, is not executable.",
    evidence: (it, about) => commandEvidence(it, words("not-executable", about)),
  }),
  defineError("cause/unsplit-command", {
    pattern: /exec: "(?<file>[^" ]+ .+?)": .*(not found|no such file)/,
    text: 'Container {{container}} has no program named "{{file}}". A command is not split at spaces: make the program and each argument a separate item of the list.',
    names: { field: "command", value: "file" },
    certainty: "certain",
    evidence: (it, about) => commandEvidence(it, words("not-a-program", about)),
  }),
  defineError("cause/no-command", {
    pattern: /exec: "(?<file>[^"]+)".*(not found|no such file)/,
    text: "The command of container {{container}}, {{file}}, does not exist in the container.",
    names: { field: "command", value: "file" },
    evidence: (it, about) => commandEvidence(it, words("not-a-program", about)),
  }),
]

const startErrors: readonly KnownError<PodCase>[] = [
  ...environmentErrors,
  defineError("cause/root-image", {
    pattern: /runAsNonRoot/,
    text: "Container {{container}} has runAsNonRoot, but no numeric user other than root to run as.",
    names: { field: "runAsUser" },
    evidence: rootEvidence,
  }),
  defineError("cause/seccomp-profile", {
    pattern: /seccomp profile (failed )?"(?<file>[^"]+)"/,
    text: "Container {{container}} needs the seccomp profile {{file}}, which its node cannot load.",
    names: { field: "localhostProfile", value: "file" },
  }),
  ...commandErrors,
]

/** `waiting` is the reason in the container's status. */
export function failedStart(it: PodCase, waiting: string, message: string): Reason {
  const { pod, container, ctx } = it
  const failure = containerEvents(it).findLast((event) => message !== "" && event.message.includes(message))
  const about = { name: pod.metadata.name, container: container.name, reason: waiting, message }
  const symptom = notStarted(about, podKey(pod), {
    since: sinceOf(ctx, failure?.last ?? ""),
    card: waiting === "RunContainerError" ? startFailedCard({ name: container.name }) : firstSentence(message),
    evidence: () => failedRunEvidence(it),
  })
  return withMeaning(symptom, startErrors, it)
}

const besideImage = (it: PodCase): Evidence["cards"] => [
  containerCard(it),
  { kind: words("image"), name: it.container.image ?? "" },
]

/** `found` is what the image has in place of the program. */
function commandEvidence(it: PodCase, found: Words): Evidence {
  const path = it.container.command ? "command" : "args"
  return {
    cards: besideImage(it),
    rows: [pair(fact(path, JSON.stringify(it.container[path] ?? [])), fact(words("files"), found), false)],
    field: containerField(it, path),
    command: describe(it.pod),
  }
}

function rootEvidence(it: PodCase, about: Values): Evidence {
  const { pod, ctx, container } = it
  const user = /non-numeric user \((.+?)\)/.exec(textAt(about, "message"))?.[1] ?? "root"
  const path = "securityContext.runAsNonRoot"
  const runAsUser = container.securityContext?.runAsUser ?? pod.spec.securityContext?.runAsUser
  return {
    cards: besideImage(it),
    rows: [pair(fact("runAsNonRoot", true), fact("USER", user), false), alone(fact("runAsUser", runAsUser))],
    field: container.securityContext?.runAsNonRoot ? containerField(it, path) : specField(pod, path, ctx),
    command: describe(pod),
  }
}
