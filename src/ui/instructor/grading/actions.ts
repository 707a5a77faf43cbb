import { accountOf } from "../../../worker/grading/sheets/accounts.ts"
import { readAuthorFile } from "../../platform/author-files.ts"
import { hasNoWork } from "../../../worker/grading/sheets/class-report.ts"
import { gradeClass } from "../../../worker/grading/sheets/class-sheet.ts"
import { isZipName } from "../../../core/base/zip.ts"
import { hasRecording, isScenarioText, readScenarioZip } from "../../../worker/grading/sheets/scenario-zip.ts"
import { gradeAll } from "../../../worker/grading/sheets/result-sheet.ts"
import {
  isJunk,
  isSubmission,
  mayHoldWork,
  sizeError,
  unpack,
  type Found,
} from "../../../worker/grading/sheets/unpack.ts"
import type { Submission, Grade } from "../../../worker/protocol/grading.ts"
import { addMessages, translateMessage } from "../../../messages/format.ts"
import type { DrillTitle } from "../../../teaching/lessons/contract.ts"
import { writtenBundleOf, library } from "../../learning/course/library.ts"
import type { Upload } from "../../tools/editor/files/uploads.ts"
import { pace, readScenario } from "../../cluster/engine/connection.ts"
import { loadArchive } from "./archive.ts"
import { gradedCourse } from "./graded-course.ts"
import { forgetVerifications, startGrader, startVerifier } from "./graders.ts"
import { chooseGradebook, forgetGradebook } from "./gradebook-file.ts"
import { createStore } from "zustand/vanilla"
import type { Scenario } from "../../navigation/destination.ts"
import { openGrading } from "../../navigation/links.ts"
import type { ClassSheet } from "../../../worker/protocol/class-sheet.ts"
import { classSheet } from "../../../messages/class-sheet.ts"

// These messages load with this code.
addMessages("classSheet", classSheet)

interface Grading {
  /** The text of every file that was added, by name, and the name of the scenario among them. */
  readonly files: Readonly<Record<string, string>>
  readonly scenarioFile: string | undefined
  readonly scenario: Scenario | undefined
  readonly problems: readonly string[]
  readonly submissions: readonly Found[]
  /** The earlier versions that the instructor has accepted here, beside those in the course's index. */
  readonly accepted: readonly string[]
  /** Set while grading is in progress. */
  readonly progress: { readonly done: number; readonly total: number } | undefined
  /** With a scenario, its results; without one, the class sheet of the course. */
  readonly grades: readonly Grade[]
  readonly sheet: ClassSheet | undefined
}

/** The class sheet. It lasts until the page is reloaded. */
export const grading = createStore<Grading>()(() => ({
  files: {},
  scenarioFile: undefined,
  scenario: undefined,
  problems: [],
  submissions: [],
  accepted: [],
  progress: undefined,
  grades: [],
  sheet: undefined,
}))

let queue = Promise.resolve()

/** Applies a change and grades again. Files that are dropped during grading wait their turn. */
function regradeAfter(change: () => void | Promise<void>): void {
  queue = queue
    .then(() => grading.setState({ problems: [] }))
    .then(change)
    .then(regrade)
    .catch((error: unknown) => grading.setState({ problems: [String(error)], sheet: undefined, progress: undefined }))
}

/** Adds a scenario, manifests, students' files and zips of them, in any order and in any number of batches. */
export function addFiles(uploads: Iterable<Upload> | AsyncIterable<Upload>): void {
  openGrading()
  regradeAfter(async () => {
    const read: Found[] = []
    const zipped: Source[] = []
    for await (const upload of uploads) {
      const ofScenario = await scenarioFilesIn(upload)
      // A student can hand in such a zip too, so it never replaces the scenario that the class is graded against.
      if (ofScenario && grading.getState().scenario)
        read.push({ file: upload.name, error: translateMessage("grading>secondScenario") })
      else if (ofScenario) zipped.push(...ofScenario)
      else if (isGradebookName(upload.name)) await chooseGradebook(upload.file, upload.name)
      else if (!isJunk(upload.name)) read.push(...(await readFile(upload)))
    }
    const sources = [...zipped, ...read.filter(isSourceFile)]
    const scenarios = sources.filter(({ text }) => isScenarioText(text))
    const results = read.filter((each) => !isSourceFile(each))
    grading.setState((state) => ({
      files: { ...state.files, ...Object.fromEntries(sources.map(({ file, text }) => [file, text])) },
      scenarioFile: scenarios[0]?.file ?? state.scenarioFile,
      submissions: [...state.submissions.filter((old) => !results.some((each) => isSame(each, old))), ...results],
    }))
    if (scenarios.length <= 1) return loadScenario()
    grading.setState({
      scenario: undefined,
      scenarioFile: undefined,
      problems: [translateMessage("grading>manyScenarios")],
    })
  })
}

/** Makes the class sheet of these files alone, and resolves when it is shown. */
export function replaceSubmissions(submissions: readonly Submission[]): Promise<void> {
  openGrading()
  regradeAfter(() => grading.setState({ submissions, scenario: undefined, scenarioFile: undefined }))
  return queue
}

/** Grades against a scenario from the course home. */
export const chooseScenario = ({ path, file }: DrillTitle): void =>
  regradeAfter(async () => {
    const files = await writtenBundleOf(path)
    if (!files) throw new Error(library.getState().error)
    grading.setState({ files, scenarioFile: file })
    await loadScenario()
  })

/** Grades against the whole course instead of one scenario. */
export const chooseCourse = (): void =>
  regradeAfter(() => grading.setState({ scenario: undefined, scenarioFile: undefined }))

/** Counts the work on an earlier version as the students saw it, or stops doing so. */
export function acceptVersion(id: string, isAccepted: boolean): void {
  grading.setState(({ accepted }) => ({
    accepted: isAccepted ? [...accepted, id] : accepted.filter((each) => each !== id),
  }))
  regradeAfter(() => {})
}

/** Empties the sheet. */
export const clearSheet = (): void =>
  regradeAfter(() => {
    forgetVerifications()
    forgetGradebook()
    grading.setState(grading.getInitialState())
  })

/** A file in a folder, or with the name of an account, comes from a student. */
const isGradebookName = (name: string): boolean => /^[^/]+\.csv$/i.test(name) && accountOf(name) === undefined

type Source = Extract<Submission, { readonly text: string }>

/** The files of the instructor's zip. Undefined for any other upload, and for a zip in a folder of submissions. */
async function scenarioFilesIn({ name, file }: Upload): Promise<readonly Source[] | undefined> {
  if (!isZipName(name) || name.includes("/") || sizeError(name, file.size) !== undefined) return undefined
  // `readFile` reports a file that cannot be read.
  const bytes = await file.arrayBuffer().catch(() => undefined)
  const zip = bytes && readScenarioZip(name, new Uint8Array(bytes))
  return zip?.files.map(([path, content]) => ({ file: `${name}/${path}`, text: readAuthorFile(path, content) }))
}

async function readFile({ name, file }: Upload): Promise<readonly Found[]> {
  const isOwn = accountOf(name) === undefined && (/\.ya?ml$/i.test(name) || !name.includes("/"))
  if (!isOwn && !mayHoldWork(name)) return [{ file: name, isOtherType: true }]
  const error = sizeError(name, file.size)
  if (error !== undefined) return [{ file: name, error }]
  if (isOwn && /\.ya?ml$/i.test(name)) return [{ file: name, text: readAuthorFile(name, await file.arrayBuffer()) }]
  try {
    return unpack(name, new Uint8Array(await file.arrayBuffer()))
  } catch {
    return [{ file: name, error: translateMessage("grading>unreadable") }]
  }
}

/** Whether a file is the instructor's scenario or manifest, in YAML or JSON. A student's submission never is. */
const isSourceFile = (read: Found): read is Source =>
  "text" in read &&
  accountOf(read.file) === undefined &&
  !/\.zip\//i.test(read.file) &&
  (/\.ya?ml$/i.test(read.file) || (read.text.includes('"apiVersion"') && !hasRecording(read.text)))

/** Different students' files may have the same name. */
const isSame = (a: Found, b: Found): boolean => a.file === b.file && JSON.stringify(a) === JSON.stringify(b)

async function loadScenario(): Promise<void> {
  const { files, scenarioFile } = grading.getState()
  if (scenarioFile === undefined) return
  const text = files[scenarioFile] ?? ""
  const folder = scenarioFile.slice(0, scenarioFile.lastIndexOf("/") + 1)
  // Loose files have no folder, so "app/web.yaml" is also looked up as "web.yaml".
  const manifests = (text.match(/[\w./-]+/g) ?? []).flatMap((path) => {
    const name = [folder + path, path.slice(path.lastIndexOf("/") + 1)].find((each) => Object.hasOwn(files, each))
    return name ? [[path, files[name] ?? ""] as const] : []
  })
  const { scenario, problems = [] } = (await readScenario(text, Object.fromEntries(manifests))) ?? {}
  grading.setState({ scenario, problems: problems.map(({ line, message }) => `${scenarioFile}:${line}: ${message}`) })
}

const pool = {
  size: navigator.hardwareConcurrency,
  onProgress: (done: number, total: number): void => grading.setState({ progress: { done, total } }),
}

async function regrade(): Promise<void> {
  const { scenario, problems, submissions, accepted } = grading.getState()
  const canGrade = submissions.length > 0 && problems.length === 0
  // The class sheet stays in view while it is brought up to date.
  grading.setState({ grades: [], ...((scenario ?? !canGrade) && { sheet: undefined }) })
  if (!canGrade) return
  // Otherwise the cluster behind the sheet would occupy a CPU core.
  pace(false, 1)
  pool.onProgress(0, submissions.length)
  const sorted = submissions.toSorted((a, b) => a.file.localeCompare(b.file))
  if (scenario) return gradeResults(scenario, sorted.filter(isSubmission))
  const sheet = await gradeClass(await gradedCourse(accepted), sorted, { ...pool, start: startVerifier })
  grading.setState({
    sheet,
    progress: undefined,
    problems: hasNoWork(sheet) ? [translateMessage("classSheet>otherCourse")] : [],
  })
}

async function gradeResults(scenario: Scenario, submissions: readonly Submission[]): Promise<void> {
  const { archive, failed } = await loadArchive(scenario.name).then(
    (loaded) => ({ archive: loaded, failed: false }),
    () => ({ archive: undefined, failed: true }),
  )
  const grades = await gradeAll({ scenario, archive }, submissions, { ...pool, start: startGrader })
  const mayNeedArchive = failed && grades.some((grade) => grade.status === "flagged" || "earlier" in grade)
  grading.setState({
    grades,
    progress: undefined,
    problems: mayNeedArchive ? [translateMessage("grading>noArchive")] : [],
  })
}
