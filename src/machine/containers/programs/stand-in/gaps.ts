// A gap is something that a script needed and Orrery lacks: a program, an option, or a file of an unknown image. After
// one, the script's failure says nothing about a real cluster, so it must not fail a probe, a build or a stand-in.
import { baseName } from "../../../../core/base/base-name.ts"
import { Table } from "../../../../core/base/table.ts"
import { millis } from "../../../../core/base/time.ts"
import { isInJob } from "../../../processes/table.ts"
import { done, type CommandExit, type CommandResult } from "../../../shell/commands/contract.ts"
import { writeOutput, type ProcessConfig } from "../contract.ts"
import { isLast, mainSession, type ContainerHost } from "../process-table.ts"
import { layerOf } from "../../files/disk-layout.ts"
import { alwaysFails } from "./always-fails.ts"
import { assumedStepsPath, withAssumedSteps } from "./assumed-steps.ts"
import { knowledgeOf } from "./probed-files.ts"

/** The executable of a stand-in's placeholder. */
export const placeholderPath = "/entrypoint"

/** Marks a placeholder's reply to a request in a protocol other than HTTP. */
export const standInHeader = "orrery-stand-in"

const notesMax = 30
/** The time that an assumed program takes, so that a loop around it lets time pass. */
const assumedMicros = millis(10)

const sessionOf = ({ table }: ContainerHost, id: number): string => table.active.get(id)?.session ?? ""

const isProbeOrHook = ({ table }: ContainerHost, session: string): boolean =>
  table.execs.get(session)?.caller.isProbeOrHook === true

/** Whether nobody is at the session who could act on an error. */
export const isUnattended = (host: ContainerHost, session: string): boolean =>
  session === mainSession ? host.config.reads?.stdin !== true : isProbeOrHook(host, session)

/** Writes a line to the container's log, once. */
export function note({ table, context, config }: ContainerHost, text: string): void {
  const { notes = [] } = table
  if (notes.includes(text) || notes.length >= notesMax) return
  table.notes = Object.freeze([...notes, text])
  writeOutput(context, config, `Orrery: ${text}\n`)
}

/** Whether a placeholder takes over if the container's program turns out not to be simulated. */
export const hasPlaceholder = ({ standIn, fallback }: ProcessConfig): boolean => (standIn ?? fallback) !== undefined

/** Whether a placeholder would have addresses to call, or a wrong ORRERY_CALLS to report. */
export const mayCall = ({ caller }: ProcessConfig): boolean =>
  caller !== undefined && [caller.addresses, caller.stated, caller.problems].some(({ length }) => length > 0)

export function recordGap(host: ContainerHost, session: string, gap: "program" | "other"): void {
  const { config } = host
  const matters = session === mainSession ? hasPlaceholder(config) || config.isBuildStep : isProbeOrHook(host, session)
  if (!matters || !isUnattended(host, session)) return
  const gaps = (host.table.gaps ??= new Table())
  if (gaps.get(session) !== "program") gaps.set(session, gap)
}

/** Whether a path belongs to the image, rather than to a volume or a directory that starts empty. */
export const isImagePath = ({ mounts }: ProcessConfig, path: string): boolean =>
  !["/tmp", ...mounts.map((mount) => mount.path.replace(/\/$/, ""))].some((root) => `${path}/`.startsWith(`${root}/`))

const missingFile = /No such file|can't (open|cd|stat)|not found|nonexistent|Cannot find (module|package)/i

/** Whether an error is about a file that the real image may well have. Owners are known if the base system is. */
export function isAboutImageFile(host: ContainerHost, error: string): boolean {
  const { config } = host
  if (!config.standIn || !(missingFile.test(error) || (!config.system && /Permission denied/i.test(error))))
    return false
  // A shell's message starts with the script's own path.
  const path = error.match(/(?<![\w.])\/[^\s:'"]*/g)?.at(-1)
  return path === undefined || (isImagePath(config, path) && knowledgeOf(host, path) !== "known")
}

/** Errors that no skipped program explains. */
const certainError = /Permission denied|no such package|Unable to locate package|Could not open requirements file/

/** Looks for a gap in what a command wrote to standard error. Every command reports one as "not simulated". */
export function onError(host: ContainerHost, session: string, text: string): void {
  if (text.startsWith("npm warn")) return
  if (/not simulated|\/dev\/tcp\//.test(text) || isAboutImageFile(host, text)) recordGap(host, session, "other")
  if (host.config.isBuildStep && host.config.system && certainError.test(text)) host.table.gaps?.delete(session)
}

/** The builder writes the record, so the step's user needs no permission. */
function recordStep({ context, config }: ContainerHost, step: string): void {
  const key = layerOf(config.container) + assumedStepsPath
  const record = context.disk.read(key) ?? config.files[assumedStepsPath]
  context.disk.write(key, withAssumedSteps(typeof record === "string" ? record : "", [step]))
}

export const isDownload = ([file = "", ...args]: readonly string[]): boolean =>
  ["curl", "wget"].includes(baseName(file)) && args.some((word) => /^https?:\/\/[\w.-]+\.[a-z]+(\/|$)/.test(word))

/** Passes over a program of a build step. */
export function skipInBuild(host: ContainerHost, file: string): CommandExit {
  recordGap(host, mainSession, "program")
  recordStep(host, baseName(file))
  note(host, `${baseName(file)} is not simulated. The build assumes that it succeeds`)
  return done(0)
}

/** The exit code that the builder gets from a step. */
export function buildStepCode(host: ContainerHost, code: number): number {
  if (code === 0 || !host.table.gaps?.has(mainSession) || alwaysFails(host.config.argv.at(-1) ?? "")) return code
  recordStep(host, "part of a RUN step")
  note(host, "this step depends on something that is not simulated. The build assumes that the rest of it succeeds")
  return 0
}

/** Runs a program that a stand-in's image is assumed to have. Undefined if the placeholder takes over. */
export function runAssumed(host: ContainerHost, id: number, argv: readonly string[]): CommandResult | undefined {
  const { table, config } = host
  const [session, name] = [sessionOf(host, id), baseName(argv[0] ?? "")]
  if (config.isBuildStep) return skipInBuild(host, name)
  const isServer = session === mainSession && !config.standIn?.finishes && isInJob(table, id)
  if (isLast(table, id) || (isServer && isUnattended(host, session)))
    return void (table.pendingExec = { process: id, argv: [placeholderPath], env: config.env })
  if (!isUnattended(host, session))
    return done(
      127,
      "",
      `${name}: not simulated: this container runs a stand-in for ${config.imageName ?? config.image}\n`,
    )
  recordGap(host, session, "program")
  note(host, `${name} is not simulated. It is assumed to exist in the image, and to succeed`)
  return { type: "sleep", micros: assumedMicros }
}

/** The exit code that the kubelet gets from a probe or a hook. */
export function reportedCode(host: ContainerHost, session: string, code: number, output: string): number {
  if (!host.table.gaps?.delete(session) || code === 0) return code
  const [reason] = /^.*not simulated.*$/m.exec(output) ?? []
  note(
    host,
    `a probe or hook depends on something that is not simulated, so it is assumed to succeed${reason ? ` (${reason})` : ""}`,
  )
  return 0
}

/** Starts the placeholder if a stand-in's script has ended only because of a gap. Returns whether it did. */
export function replaceFailedScript(host: ContainerHost, code: number): boolean {
  const { table, config } = host
  const gap = table.gaps?.get(mainSession)
  // A script that finishes may have been assumed to reach a server, as in `until pg_isready`. The placeholder makes that call.
  const isDone = code === 0 && (gap === "other" || (config.standIn?.finishes && !mayCall(config)))
  if (!gap || table.isTerminating || isDone) return false
  if (code !== 0 || !config.standIn?.finishes)
    note(host, `the command depends on parts of the image that are not simulated, so its exit code ${code} is ignored`)
  table.pendingExec = { process: 0, argv: [placeholderPath], env: config.env }
  return true
}
