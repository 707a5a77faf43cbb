import type { JsonObject } from "../../base/json.ts"
import type { ScenarioWritten, Staged } from "../../protocol/lesson.ts"
import type { PlayView } from "../../protocol/scenario.ts"
import { listFaults, pace, readScenario, tellPlay, writeScenario } from "../engine/connection.ts"
import { sayText } from "../../messages/say.ts"
import { inHistory, world } from "../engine/world.ts"
import { clearSample, replaceDraft } from "../editor/draft.ts"
import { isExam } from "../exam/shown-exam.ts"
import { saved } from "../keep/keeper.ts"
import { keeping } from "../keep/keeping.ts"
import { addScenarioResult } from "../lesson/progress.ts"
import { closeLesson } from "../lesson/teacher.ts"
import { tell } from "../state/announcements.ts"
import { pageHasCluster, stagePlay } from "../state/start-scenario.ts"
import { showTab } from "../state/settings.ts"
import { besides, readWithFiles } from "./besides.ts"
import { playbook, type Scenario, type Written } from "./playbook.ts"
import type { DrillTitle, Files } from "../../lessons/contract.ts"
import { bundleOf, drillsIn, library, loadLibrary, reportIfUnknown } from "../course/library.ts"
import { takeTurn } from "../lesson/classroom.ts"

/** The speed for running a scenario to its end. */
export const decidingSpeed = 100

/** A seed for another variation of a drill, short enough to read out. */
export const newSeed = (): number => 1 + Math.floor(Math.random() * 9_999)

/** Reads a scenario. If it is invalid, the pane lists its errors. */
async function readFile(file: string, files: Files): Promise<Written | undefined> {
  const text = files[file] ?? ""
  const { scenario, problems = [] } = (await readWithFiles(text, files)) ?? {}
  if (!scenario) playbook.setState({ chosen: undefined, broken: { file, text, problems } })
  return scenario && { scenario, text }
}

async function readDrill(drill: DrillTitle): Promise<Written | undefined> {
  library.setState({ error: undefined })
  playbook.setState({ drill })
  const [files] = await Promise.all([bundleOf(drill.path), pageHasCluster()])
  return files && readFile(drill.file, files)
}

async function drillNamed(name: string): Promise<DrillTitle | undefined> {
  await loadLibrary()
  return drillsIn(library.getState()).find((drill) => drill.name === name)
}

/** Shows a drill's introduction. `seed` replaces the one in its file. */
export async function chooseDrill(drill: DrillTitle, seed?: number): Promise<void> {
  closeLesson()
  const isWanted = takeTurn()
  const read = await readDrill(drill)
  if (!read || !isWanted()) return
  // Grading derives each student's seed from the one in the file.
  const scenario = isExam(read.scenario) ? read.scenario : { ...read.scenario, seed: seed ?? read.scenario.seed }
  playbook.setState({ chosen: { ...read, scenario }, broken: undefined })
}

/** Shows the introduction of the drill that a link names. */
export async function chooseNamed(name: string): Promise<void> {
  const drill = await drillNamed(name)
  if (drill) await chooseDrill(drill)
  else reportIfUnknown(name)
}

/** Runs a scenario in its own cluster. `runSeed` varies its random choices. */
export const play = ({ name, topology, script, seed }: Scenario, chance = seed, speed = 1): Promise<void> =>
  stage({ name, cluster: topology as unknown as JsonObject, script, seed: chance }, speed)

/** Starts a student's exam in a new cluster. */
export const startExam = ({ name, topology, script, seed }: Scenario, student: string): Promise<void> =>
  stage({ name, cluster: topology as unknown as JsonObject, script, seed }, 1, student)

/** Runs a drill at once. False if it cannot be loaded or is invalid. */
export const playDrill = async (drill: DrillTitle): Promise<boolean> => playIfValid(await readDrill(drill))

/** Runs the drill of that name, or a scenario's text. False if there is no such drill or the text is invalid. */
export async function playNamed(wanted: string): Promise<boolean> {
  if (!/^[\w-]*$/.test(wanted)) return playIfValid(await readFile("scenario", { scenario: wanted }))
  const drill = await drillNamed(wanted)
  return drill !== undefined && playDrill(drill)
}

async function playIfValid(read: Written | undefined): Promise<boolean> {
  if (read) await play(read.scenario)
  return read !== undefined
}

/** Runs the current scenario again from the start. */
export async function playAgain(seed?: number): Promise<void> {
  // After a reload, or when opened from a link, the scenario comes from the recording.
  const last = playbook.getState().staged ?? (await writeDown())?.staged
  if (last) await stage({ ...last, seed: seed ?? last.seed })
}

/** Exports this cluster's session as a scenario. */
export async function writeDown(): Promise<ScenarioWritten | undefined> {
  const what = await saved()
  return what && writeScenario(what, world.getState().play?.startedAt)
}

/** Replays the session so far as a scenario, at high speed. */
export async function rehearse(): Promise<void> {
  const read = await readScenario((await writeDown())?.text ?? "", besides())
  if (read?.scenario) await play(read.scenario, undefined, decidingSpeed)
}

/** Opens the instructor tools, with or without a running scenario. */
export async function direct(): Promise<void> {
  showTab("lesson")
  playbook.setState({ directs: true, chosen: undefined, broken: undefined, left: "" })
  const { faults = [] } = (await listFaults()) ?? {}
  playbook.setState({ faults })
}

/** Injects a fault, and starts an empty scenario first if none is running. */
export function strike(fault: JsonObject): void {
  if (!world.getState().play) tellPlay({ type: "play/start", script: { title: sayText("scenario>direct>untitled") } })
  tellPlay({ type: "play/fault", fault })
}

export const recover = (cue: string): void => tellPlay({ type: "play/recover", cue })

async function stage(staged: Staged, speed = 1, student?: string): Promise<void> {
  const { cluster, script, seed } = staged
  closeLesson()
  clearSample()
  showTab("lesson")
  watchPlay()
  const { hides } = playbook.getState()
  playbook.setState({ staged, chosen: undefined, broken: undefined, preparing: true, latest: undefined, left: "" })
  const isPlayed = await stagePlay({
    seed: Number(cluster["seed"] ?? 1),
    cluster,
    start: {
      type: "play/start",
      script,
      seed,
      ...(hides ? { hides } : {}),
      ...(student === undefined ? {} : { student }),
    },
  })
  if (playbook.getState().staged === staged) playbook.setState({ preparing: false })
  if (isPlayed && speed !== 1) pace(true, speed)
}

/** Opens a scenario's text in the editor. */
export function edit(text: string): void {
  replaceDraft(text)
  showTab("editor")
}

/** Returns to the course page. The scenario keeps running. */
export const leave = (): void =>
  playbook.setState({ chosen: undefined, broken: undefined, directs: false, left: keeping.getState().id })

export const reveal = (): void => tellPlay({ type: "play/reveal" })
export const takeHint = (hint: number): void => tellPlay({ type: "play/hint", hint })

let isWatched = false

/**
 * Subscribes once to track the run's progress, report it to the host page, and pause when it ends so that the user can
 * read the verdict.
 */
export function watchPlay(): void {
  if (isWatched) return
  isWatched = true
  world.subscribe((state, before) => {
    const { play: now, branch } = state
    if (now === before.play || now === undefined || inHistory(state)) return
    const was = before.play?.begunAt === now.begunAt ? before.play : undefined
    playbook.setState({ latest: { branch, play: now } })
    if (was) tellOf(now, was)
    // Opening a link replays a run that may be another user's.
    if (was && was.status !== now.status && keeping.getState().until === undefined) void recordResult(now)
    // After a timed exam the cluster keeps running, so that the model solutions can be tried.
    if (was && now.endedAt !== undefined && was.endedAt === undefined)
      pace(now.taskList !== undefined && state.playing, 1)
  })
}

async function recordResult({ isOfLesson, title, status, points, pointsMax }: PlayView): Promise<void> {
  if (isOfLesson || (status !== "passed" && status !== "failed")) return
  await loadLibrary()
  // A recording holds the title only, so after a reload the name has to be looked up.
  const { staged } = playbook.getState()
  const stagedName = staged?.script["title"] === title ? staged.name : ""
  const name = stagedName || (drillsIn(library.getState()).find((drill) => drill.title === title)?.name ?? title)
  addScenarioResult(name, { passed: status === "passed", points, pointsMax, endedAt: Date.now() })
}

function tellOf({ goals, status, points, pointsMax, isOfLesson }: PlayView, was: PlayView): void {
  const lesson = playbook.getState().staged?.name ?? ""
  if (lesson === "" || isOfLesson) return
  for (const { name, state, decidedAt } of goals)
    if (decidedAt !== undefined && was.goals.find((goal) => goal.name === name)?.decidedAt === undefined)
      tell({ type: "check", lesson, goal: name, passed: state === "passed" })
  if (status === "passed" && was.status !== "passed") tell({ type: "passed", lesson })
  if (status !== was.status && (status === "passed" || status === "failed"))
    tell({ type: "finished", lesson, passed: status === "passed", points, pointsMax })
}
