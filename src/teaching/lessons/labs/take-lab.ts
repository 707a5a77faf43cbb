// Takes a lab as a learner would, for `lesson check`. Nothing is ever downloaded.
import { commandsIn } from "../../../machine/shell/lines.ts"
import { minutes, seconds } from "../../../core/base/time.ts"
import { gapsIn, programMissingIn } from "../../../machine/terminal/line-report.ts"
import type { CommandResult, HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { isBusy, isFailedSetup, type LabRun } from "../../../world/scenarios/lab/runs.ts"
import type { Block, Files, Lesson } from "../contract.ts"
import { fileAt } from "../paths.ts"
import { controlPlane } from "./environment.ts"
import { commandsOnPage, type Command } from "./page-commands.ts"
import { pitfallsOf } from "./pitfalls.ts"
import { standInsIn } from "./run-details.ts"
import { EndlessCommand, orEndless } from "../../../world/cluster/work-limit.ts"

const readingTime = seconds(2)
const settlingTime = seconds(40)
const scriptsTimeout = minutes(30)
const commandTimeout = minutes(3)
/** A command that runs until Ctrl-C gets this long. */
const watchingTime = seconds(10)
/** Some labs start busy loops on purpose, which would keep the check running for many minutes. */
const eventsMax = 400_000
const containerStepsMax = 5_000_000
const untilCtrlC =
  /^\s*(watch|while true)\b|\s(-w|--watch|--follow)(\s|$)|\b(logs|tail|journalctl)\b.* -f\b| port-forward |kubectl proxy/

export interface PageOutcome {
  readonly id: string
  readonly failedSetup: readonly LabRun[]
  /** What the page's commands reported as not simulated. */
  readonly gaps: readonly string[]
  readonly standIns: readonly string[]
  /** The commands that failed for another reason, which a lab may intend. */
  readonly failedCommands: readonly string[]
  /** The command lines that reached the limit on their work, including those that run a script. */
  readonly endless: readonly string[]
  /** Possible reasons, if the page fails. */
  readonly pitfalls: readonly string[]
  readonly hasCommands: boolean
  /** Whether the commands came from the lab's solutions folder. */
  readonly hasSolution: boolean
  /** Whether the check stopped on this page, because the cluster is too busy. */
  readonly isAbandoned: boolean
  /** The verify script's runs, without and with the commands. The first is missing if it reached the limit on its work. */
  readonly verify?: { readonly before: LabRun | undefined; readonly after: LabRun }
}

export const solutionFileOf = (page: string): string => `solutions/${page}.sh`

function awaitScripts(cluster: HeadlessCluster, page: string): readonly LabRun[] {
  const runs = (): readonly LabRun[] => cluster.scenarioRun?.labRuns ?? []
  cluster.runUntil(() => !runs().some(isBusy), scriptsTimeout, seconds(1))
  return runs().filter(({ step }) => step === page)
}

function check(cluster: HeadlessCluster, goal: string): LabRun {
  cluster.sendToRunner({ type: "play/check", goal })
  return awaitScripts(cluster, goal).find(({ purpose }) => purpose === "verify") as LabRun
}

/** Checks again after a while, because Pods may still be starting. */
function checkPatiently(cluster: HeadlessCluster, goal: string): LabRun {
  const first = check(cluster, goal)
  if (first.exit === 0 || first.status === "late") return first
  cluster.run(settlingTime)
  return check(cluster, goal)
}

type TakenPage = Omit<PageOutcome, "failedSetup">

const untried = (id: string): TakenPage => ({
  id,
  gaps: [],
  standIns: [],
  failedCommands: [],
  endless: [],
  pitfalls: [],
  hasCommands: true,
  hasSolution: false,
  isAbandoned: true,
})

/** Goes through every page, whether or not the one before it passed. */
export function takeLab(
  { steps }: Lesson,
  files: Files,
  start: HeadlessCluster,
  log?: (text: string) => void,
): readonly PageOutcome[] {
  let cluster = start
  let loggedInTo = controlPlane
  const isOverBudget = (): boolean => cluster.events > eventsMax || cluster.containerSteps > containerStepsMax

  /** If the action starts a command that does not end, the check goes on without the action. */
  function undoneIfEndless<T>(action: () => T): T | EndlessCommand {
    const before = cluster.fork()
    const result = orEndless(action)
    if (!(result instanceof EndlessCommand)) return result
    if (result.begunAt <= before.now) throw result
    cluster = before
    return result
  }

  function enter({ line, host = loggedInTo, terminal = 1, stdin = "" }: Command): CommandResult {
    // The input of each command is closed, so an interactive ssh session is followed here.
    const [, destination] = /^\s*ssh (?:root@)?(\w+)\s*$/.exec(line) ?? []
    if (destination !== undefined || line.trim() === "exit") loggedInTo = destination ?? controlPlane
    const progress = cluster.start(line, { host, shell: `learner-${terminal}`, stdin })
    const isEditor = /^\s*(sudo )?(vim?|nano|(kubectl|k)\b.* edit) /.test(line)
    cluster.runUntil(
      () => progress().hasEnded || isOverBudget(),
      isEditor || untilCtrlC.test(line) ? watchingTime : commandTimeout,
    )
    const { output, problem, hasEnded } = progress()
    // A server or a watch in another terminal is meant to keep running.
    if (!hasEnded && terminal === 1) cluster.interrupt(host)
    log?.(`${host}$ ${line}\n${output}`.trimEnd())
    cluster.run(readingTime)
    if (hasEnded || terminal !== 1 || untilCtrlC.test(line)) return { output, problem }
    return { output, problem: isEditor ? "it opens an editor" : "it did not end, and the check stopped it" }
  }

  function takePage(id: string, blocks: readonly Block[]): TakenPage {
    log?.(`--- ${id}`)
    cluster.sendToRunner({ type: "play/mark", name: id })
    const setup = awaitScripts(cluster, id)
    for (const { file, report } of setup) log?.(`[${file}]\n${report?.output ?? ""}`.trimEnd())
    cluster.run(readingTime)
    const isChecked = steps.some((each) => each.type === "check" && each.goal === id)
    // A verify script may wait for the learner's work, so it need not end yet.
    const first = isChecked ? orEndless(() => check(cluster.fork(), id)) : undefined
    const solution = fileAt(files, solutionFileOf(id))
    const commands =
      solution === undefined ? commandsOnPage(blocks, isChecked) : commandsIn(solution).map((line) => ({ line }))
    const endless: string[] = []
    const results = commands.flatMap((command) => {
      if (isOverBudget()) return []
      const result = undoneIfEndless(() => enter(command))
      if (!(result instanceof EndlessCommand)) return [{ ...command, ...result }]
      endless.push(command.line)
      return []
    })
    const isAbandoned = isOverBudget()
    const after = isChecked && !isAbandoned ? undoneIfEndless(() => checkPatiently(cluster, id)) : undefined
    if (after instanceof EndlessCommand) endless.push(after.line)
    const before = first instanceof EndlessCommand ? undefined : first
    return {
      id,
      gaps: [...new Set(results.flatMap(({ output }) => gapsIn(output)))],
      standIns: [
        ...new Set([...setup.map(({ report }) => report), ...results].flatMap((each) => standInsIn(each?.output))),
      ],
      failedCommands: results
        .filter(({ output, problem }) => problem !== "" && gapsIn(output).length === 0)
        .map(({ line, problem }) => `${line.split("\n")[0]}: ${problem.split("\n")[0]}`),
      endless,
      pitfalls: results.flatMap(({ line, output }) => pitfallsOf(line, programMissingIn(output))),
      hasCommands: commands.length > 0,
      hasSolution: solution !== undefined,
      isAbandoned,
      ...(after && !(after instanceof EndlessCommand) && { verify: { before, after } }),
    }
  }

  const pages: TakenPage[] = []
  for (const [index, step] of steps.entries()) {
    if (step.type !== "mark" || pages.at(-1)?.isAbandoned) continue
    const page = orEndless(() => takePage(step.id, step.id === "finish" ? [] : (steps[index + 1]?.blocks ?? [])))
    pages.push(page instanceof EndlessCommand ? { ...untried(step.id), endless: [page.line] } : page)
  }
  // A slow script reports its failures only when it ends, which may be several pages later.
  const failed = cluster.scenarioRun?.labRuns?.filter(isFailedSetup) ?? []
  return pages.map((page) => ({ ...page, failedSetup: failed.filter(({ step }) => step === page.id) }))
}
