// Finds the difference from the model solution that a failed check depends on. A difference counts only if a copy of
// the learner's cluster fails the check with it and passes without it, so a valid alternative is not reported.
import { DownloadError } from "../../../core/base/download-error.ts"
import { text } from "../../../core/base/json-path.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Budget } from "../../../core/sim/copy.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { commandsToAdopt } from "../../../teaching/why/solution/adopt.ts"
import {
  candidatesAmong,
  changesIn,
  partsOf,
  withChanges,
  withoutRenamings,
  type Candidate,
} from "../../../teaching/why/solution/changes.ts"
import {
  argumentChanges,
  isTelling,
  readsFiles,
  stepsOf,
  withArguments,
  type ArgumentChange,
  type Step,
} from "../../../teaching/why/solution/commands.ts"
import {
  describeAnswer,
  describeArguments,
  describeChanges,
  describeDelay,
  describeRestart,
  describeSteps,
  noComparison,
  type Comparison,
} from "../../../teaching/why/solution/describe.ts"
import {
  mistakesMax,
  neededAmong,
  smallest,
  type Passes,
  type Sliced,
} from "../../../teaching/why/solution/smallest.ts"
import {
  fileSubjects,
  objectSubjects,
  type FileSubject,
  type Subject,
} from "../../../teaching/why/solution/subjects.ts"
import { storedObjects } from "../../../world/changes/objects.ts"
import type { ShellCommand } from "../../../world/scenarios/script/fields.ts"
import type { TaskView } from "../../../world/scenarios/task-view.ts"
import type { ScenarioRunView } from "../../../world/scenarios/view.ts"
import { findingIn } from "./diagnose-goal.ts"
import { scopeOf, wordsOfCheck } from "./task-checks.ts"
import { TrialCluster } from "./trial-cluster.ts"

export interface Submission {
  readonly run: ScenarioRunView
  readonly task: TaskView
  /** The cluster before the first of the learner's `inputs`, and after the checks. */
  readonly opening: Kernel
  readonly kernel: Kernel
  readonly inputs: readonly Input[]
}

/** Compares for one failed check of the task. */
export type CompareCheck = (goal: string) => Sliced<Comparison>

/** For each check. */
const eventsMax = 200_000
const linesTried = 8
/** Long enough for controllers to act on the model solution's last command. */
const settlingTime = seconds(5)

/** The checks of a task share the work of running its solution. */
export function comparerOf(submission: Submission): CompareCheck {
  const comparer = new Comparer(submission)
  return function* (goal) {
    try {
      return yield* comparer.compare(goal)
    } catch (error) {
      if (error instanceof DownloadError) throw error
      // A comparison is only advice. Whatever a mixture of two answers does to a copy, the learner's cluster must go on.
      return noComparison
    }
  }
}

const textOf = ({ body }: Input): string =>
  body.type === "terminal/line" ? body.line : body.type === "terminal/type" ? body.text : ""

function withText(input: Input, entered: string): Input {
  const { body } = input
  if (body.type === "terminal/line") return { ...input, body: { ...body, line: entered } }
  return body.type === "terminal/type" ? { ...input, body: { ...body, text: entered } } : input
}

class Comparer {
  readonly #submission: Submission
  readonly #solution: readonly ShellCommand[]
  readonly #steps: readonly Step[]
  readonly #budget: Budget = { events: 0 }
  readonly #verdicts = new Map<string, boolean>()
  #subjects: readonly Subject[] | undefined

  constructor(submission: Submission) {
    // The learner goes on working in the original.
    const [opening, kernel] = [this.#copyOf(submission.opening).kernel, this.#copyOf(submission.kernel).kernel]
    this.#submission = { ...submission, opening, kernel }
    this.#solution = submission.task.review?.solution ?? []
    this.#steps = stepsOf(this.#solution, submission.inputs.map(textOf))
  }

  *compare(goal: string): Sliced<Comparison> {
    const { run, inputs } = this.#submission
    this.#budget.events = eventsMax
    const subjects = (this.#subjects ??= yield* this.#findSubjects())
    const answers = this.#steps.some(readsFiles)
      ? []
      : subjects
          .filter((subject) => subject.type === "file")
          .filter(({ machine, opening }) => machine === "laptop" && opening === undefined)
    const settings = subjects.filter((subject) => !answers.some((answer) => answer === subject))
    // In an exam, a replay would repeat all the other tasks too.
    const isAlone = run.taskList?.tasks.length === 1
    const changed = isAlone ? argumentChanges(inputs.map(textOf), this.#solution) : []
    // What kubectl has written is best named by its field. What Helm or kubeadm has written is not the learner's choice.
    const isByCommand = changed.some(({ head }) => !head.startsWith("kubectl") || head === "kubectl rollout undo")
    const searches = [this.#bySettings(goal, settings), this.#byArguments(goal, changed)]
    const answer = answers.find(({ path }) => wordsOfCheck(this.#submission.kernel, goal).has(path.replace(/.*\//, "")))
    for (const search of answer ? searches.slice(1) : isByCommand ? searches.toReversed() : searches) {
      const found = yield* search
      if (found) return found
    }
    return (answer && (yield* this.#byLines(goal, answer))) ?? (yield* this.#bySteps(goal)) ?? noComparison
  }

  #copyOf(kernel: Kernel): TrialCluster {
    return new TrialCluster(kernel, this.#budget)
  }

  *#findSubjects(): Sliced<readonly Subject[]> {
    const { opening, kernel, run, task } = this.#submission
    const model = this.#copyOf(opening)
    yield* model.run(this.#solution)
    yield* model.wait(settlingTime)
    const clusters = { opening, own: kernel, model: model.kernel }
    return [...fileSubjects(clusters, scopeOf(run, task)), ...objectSubjects(clusters, scopeOf(run, task))]
  }

  /** Whether the check passes in a copy of the learner's cluster after these commands. */
  *#passes(goal: string | readonly string[], commands: readonly ShellCommand[]): Sliced<boolean> {
    return yield* this.#verdict([goal].flat(), commands, this.#submission.kernel, (copy) => copy.run(commands))
  }

  *#verdict(
    goals: readonly string[],
    key: unknown,
    from: Kernel,
    act: (copy: TrialCluster) => Sliced<void>,
  ): Sliced<boolean> {
    const name = JSON.stringify([goals, key])
    if (!this.#verdicts.has(name) && this.#budget.events > 0) {
      const copy = this.#copyOf(from)
      yield* act(copy)
      this.#verdicts.set(name, yield* copy.passes(goals))
    }
    return this.#verdicts.get(name) ?? false
  }

  /** A search that ran out of events has taken unfinished trials for failed ones. */
  #isSound<T>(found: readonly T[] | undefined): found is readonly T[] {
    return found !== undefined && found.length <= mistakesMax && this.#budget.events > 0
  }

  /** The commands that write the subjects of `written`, with the changes of `adopted`. */
  #adoption(written: readonly Candidate[], adopted = written): readonly ShellCommand[] {
    const subjects = (this.#subjects ?? []).filter((each) => written.flat().some(({ subject }) => subject === each))
    return commandsToAdopt(new Map(subjects.map((subject) => [subject, withChanges(subject, adopted.flat())])), {
      objects: storedObjects(this.#submission.kernel),
      fileReaders: this.#steps.filter(readsFiles).flatMap(({ commands }) => commands),
    })
  }

  /** Without the learner's deny-all policy any request succeeds, so a removal must not cost a check that has passed. */
  *#repairs(goal: string, written: readonly Candidate[], adopted: readonly Candidate[]): Sliced<boolean> {
    const commands = this.#adoption(written, adopted)
    if (!(yield* this.#passes(goal, commands))) return false
    const passed = (this.#submission.task.review?.checks ?? []).flatMap((check) => (check.passed ? check.goal : []))
    const removes = adopted.flat().some(({ model }) => model === undefined)
    return !removes || passed.length === 0 || (yield* this.#passes(passed, commands))
  }

  *#bySettings(goal: string, subjects: readonly Subject[]): Sliced<Comparison | undefined> {
    const passes = (chosen: readonly Candidate[]) => this.#repairs(goal, chosen, chosen)
    const found = yield* smallest(candidatesAmong(subjects, wordsOfCheck(this.#submission.kernel, goal)), passes)
    if (!found) return undefined
    // Adopting a change also restarts what reads it, and takes time. That alone may be what the check needs.
    if (yield* this.#passes(goal, this.#adoption(found, []))) {
      if (yield* this.#passes(goal, [])) return describeDelay()
      return (yield* this.#bySteps(goal)) ?? describeRestart([...new Set(found.flat().map(({ subject }) => subject))])
    }
    const passesWith = (chosen: readonly Candidate[]) => this.#repairs(goal, found, chosen)
    let needed = found
    for (const candidate of found) {
      const others = needed.filter((each) => each !== candidate)
      needed = (yield* passesWith(others)) ? others : [...others, yield* narrowed(candidate, others, passesWith)]
    }
    const mistakes = withoutRenamings(needed).flatMap((candidate) => candidate.slice(0, 1))
    if (!this.#isSound(mistakes)) return undefined
    return describeChanges(mistakes, subjects, findingIn(this.#submission.kernel, goal)?.text ?? "")
  }

  /** A log grows, so a line that the model solution's file lacks can still be right. The finding quotes a short answer. */
  *#byLines(goal: string, file: FileSubject): Sliced<Comparison | undefined> {
    const lines = changesIn(file)
    if (text(file.own).trim().split("\n").length < 2 && text(file.model).trim().split("\n").length < 2) return undefined
    const passes = (chosen: readonly Candidate[]) => this.#passes(goal, this.#adoption([lines], chosen))
    const missing = lines.filter(({ own }) => own === undefined)
    const others = lines.filter(({ own }) => own !== undefined)
    const found = yield* smallest([others, missing], passes)
    if (!found || (yield* passes([]))) return undefined
    const suspects = found.includes(others) ? others.filter(({ unit }) => unit === "line").slice(0, linesTried) : []
    for (const line of suspects)
      if (!(yield* passes([found.flat().filter((each) => each !== line)])) && this.#isSound(found))
        return describeAnswer(file, line, found.includes(missing))
    return found.includes(missing) ? describeAnswer(file, undefined, true) : undefined
  }

  *#byArguments(goal: string, changes: readonly ArgumentChange[]): Sliced<Comparison | undefined> {
    const { opening, inputs } = this.#submission
    const passes = (chosen: readonly ArgumentChange[]): Sliced<boolean> => {
      const edited = (input: Input, i: number): Input =>
        withText(
          input,
          withArguments(
            textOf(input),
            chosen.filter(({ source }) => source === i),
          ),
        )
      return this.#verdict([goal], { chosen }, opening, (copy) => copy.replay(inputs.map(edited)))
    }
    const found = yield* smallest(changes, passes)
    if (!found || (yield* passes([])) || !this.#isSound(found)) return undefined
    return describeArguments(found)
  }

  *#bySteps(goal: string): Sliced<Comparison | undefined> {
    const passes = (chosen: readonly Step[]): Sliced<boolean> =>
      this.#passes(
        goal,
        this.#steps.filter((step) => chosen.includes(step)).flatMap(({ commands }) => commands),
      )
    const found = yield* smallest(
      this.#steps.filter(isTelling).toSorted((a, b) => Number(b.entered === "never") - Number(a.entered === "never")),
      passes,
    )
    if (!found) return undefined
    if (yield* passes([])) return describeDelay()
    return this.#isSound(found) ? describeSteps(found) : undefined
  }
}

/** The one part of a candidate that the check depends on, or else all of it. */
function* narrowed(candidate: Candidate, others: readonly Candidate[], passes: Passes<Candidate>): Sliced<Candidate> {
  const parts = partsOf(candidate)
  // One field of a missing probe can satisfy one check, but the learner needs to hear of the probe.
  if (parts.length > 1 && candidate.length === 1 && candidate[0]?.own === undefined) return candidate
  const [part, more] = yield* neededAmong(parts, others, passes)
  return part && !more ? yield* narrowed(part, others, passes) : candidate
}
