// Puts a comparison with the model solution into words, for lessons and practice alike.
import { unreachable } from "../../../core/base/assert.ts"
import { text } from "../../../core/base/json-path.ts"
import { blame, type ClaimDetails } from "../../../world/scenarios/findings/claim.ts"
import { code, listed } from "../../../world/scenarios/findings/wording.ts"
import type { Reason } from "../../diagnosis/cause.ts"
import type { Change } from "./changes.ts"
import { isTelling, lineOf, type ArgumentChange, type Step } from "./commands.ts"
import { say, type Comparison, type NamedMistake } from "./comparison.ts"
import { describeChanges, valueMax } from "./describe-changes.ts"
import type { Mistake } from "./mistake.ts"
import { ownerOf, shown } from "./places.ts"
import type { FileSubject, Subject } from "./subjects.ts"
import { isTypo, typoIn } from "./typos.ts"

/** `given` is what the task's own text says. */
export function describeMistake(mistake: Mistake, given: string): Comparison {
  switch (mistake.type) {
    case "changes":
      return describeChanges(mistake.changes, mistake.subjects, given)
    case "arguments":
      return { mistake: nameArgument(mistake.changes), correction: argumentCorrections(mistake.changes) }
    case "steps":
      return describeSteps(mistake.steps, given)
    case "restart":
      return { mistake: nameRestart(mistake.subjects), correction: [] }
    case "answer":
      return describeAnswer(mistake.file, mistake.extra)
    case "delay":
      return { mistake: { reason: say("passes-now"), claims: [] }, correction: [] }
    default:
      return unreachable(mistake)
  }
}

/** For work that cannot be tried in a copy. `lesson` has the solution and the values that the lesson shows. */
export function describeTypo(written: string, lesson: string): Comparison | undefined {
  const [typed, meant] = typoIn(written, lesson) ?? []
  if (!typed || !meant) return undefined
  const mistake = named("typo", { value: code(typed) }, { value: typed })
  return { mistake, correction: [say("spelling", { value: code(meant) })], isUntried: true }
}

const named = (key: string, about: Reason["about"], claim: ClaimDetails): NamedMistake => ({
  reason: say(key, about),
  claims: [blame(claim)],
})

function nameArgument(changes: readonly ArgumentChange[]): NamedMistake | undefined {
  const typed = changes.filter(({ own }) => own !== "")
  const first = typed[0] ?? changes[0]
  if (!first) return undefined
  const { head, flag, model } = first
  // One of several commands may differ only by a name that the learner was free to choose.
  if (typed.some(({ source }) => source !== first.source) && !isTypo(first.own, model)) return undefined
  const command = code(head)
  const lacking = changes.find((each) => each.own === "" && each.source === first.source && each.model.startsWith("-"))
  if (first.own === "")
    return lacking
      ? named("no-flag", { command, flag: code(lacking.flag) }, { command: head, meant: lacking.flag })
      : named("no-argument", { command }, { command: head })
  // `pod NAME` can stand in place of one argument, such as `pod/NAME`.
  const next = typed.find((each) => each.source === first.source && each.start === first.end + 1 && each.model === "")
  const own = next ? `${first.own} ${next.own}` : first.own
  if (head === ">") return named("file", { value: code(own) }, { value: own })
  const value = flag !== "" && !own.startsWith("-") ? `${flag} ${own}` : own
  return named(
    isTypo(own, model) ? "misspelt-argument" : "argument",
    { command, value: code(value) },
    { command: head, value },
  )
}

/** Several words of one command are easier to read together. */
function argumentCorrections(changes: readonly ArgumentChange[]): readonly Reason[] {
  const [first] = changes
  const isOneCommand = changes.length > 1 && changes.every(({ head, model }) => head === first?.head && model !== "")
  if (!first || !isOneCommand) return changes.map(argumentCorrection)
  return [
    say("expected-argument", { command: code(first.head), value: listed(changes.map(({ model }) => code(model))) }),
  ]
}

function argumentCorrection({ head, flag, own, model }: ArgumentChange): Reason {
  if (head === ">") return say("expected-file", { value: code(model) })
  if (model === "") return say("expected-without", { command: code(head), value: code(own) })
  const value = flag.startsWith("-") && !model.startsWith("-") ? `${flag} ${model}` : model
  return say("expected-argument", { command: code(head), value: code(value) })
}

function describeSteps(steps: readonly Step[], given: string): Comparison {
  const commands = listed(steps.map((step) => code(lineOf(step), valueMax)))
  return { mistake: steps[0] && nameStep(steps[0], given), correction: [say("expected-steps", { commands })] }
}

function nameStep(step: Step, given: string): NamedMistake | undefined {
  const { head, entered, skipped, commands } = step
  if (skipped) return named("no-stage", { command: code(head) }, { command: head })
  const node = commands[0]?.node
  const where = node === undefined ? {} : { context: "node", node: code(node) }
  const line = lineOf(step)
  if (entered === "same" && isTelling(step)) return named("again", { command: code(head), ...where }, { command: head })
  const isAskedFor = entered === "never" && !line.includes("\n") && given.includes(line)
  return isAskedFor ? named("not-run", { command: code(line), ...where }, { command: line }) : undefined
}

function nameRestart(subjects: readonly Subject[]): NamedMistake {
  const machines = subjects.flatMap((each) => (each.type === "file" && each.machine !== "laptop" ? each.machine : []))
  const reason =
    machines.length > 0
      ? say("after-reboot", { machines: listed(machines.map((machine) => code(machine))) })
      : say("after-restart", { places: listed(subjects.map(ownerOf)) })
  return { reason, claims: [] }
}

function describeAnswer(file: FileSubject, extra: Change | undefined): Comparison {
  const place = ownerOf(file)
  const mistake = extra
    ? named("extra-lines", { place, value: shown(extra, extra.own) }, { file: file.path, value: text(extra.own) })
    : named("missing-lines", { place }, { file: file.path })
  return { mistake, correction: [say("expected", { place, value: code(text(file.model), valueMax) })] }
}
