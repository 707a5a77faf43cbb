// Commands that a learner may believe to have changed the cluster, and that have not.
import type { ApiObject } from "../../../core/api/meta.ts"
import { equalJson } from "../../../core/base/json.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { modifiedKey } from "../../../machine/terminal/permissions.ts"
import { callsIn, commandsIn } from "../../../teaching/coach/command-line.ts"
import { changes } from "../../../teaching/coach/intention.ts"
import type { Reason } from "../../../teaching/diagnosis/cause.ts"
import type { ClusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import { isApplied } from "../../../teaching/why/review/applied.ts"
import { rollbackToBrokenRevision } from "../../../teaching/why/review/rollback.ts"
import { commandFailed, notApplied, notBuilt } from "../../../teaching/why/review/unused-work.ts"
import type { ReviewContext } from "../../../teaching/why/review/work.ts"
import { errorOf } from "../../../world/cluster/outcomes.ts"
import { isChange, isGiven, type Action } from "./attempts.ts"

const errorMax = 260
const noise = /^(Warning:|error: timed out waiting|command terminated).*|^@@ [^]*/gm
const home = "/home/learner/"

const isRestart = ({ text }: Action): boolean => /^[^\n;&|]*\b(rollout restart|delete pods?)\b[^\n;&|]*$/.test(text)

/** The command or manifest of the learner's last change. */
export function lastWritten(actions: readonly Action[]): string {
  const { input, text = "" } = actions.findLast((action) => isChange(action) && !isRestart(action)) ?? {}
  return (input?.body.type === "terminal/line" && input.body.stdin) || text
}

/** `given` are the commands in a lesson's text, which may be meant to fail. */
export function failedChange(kernel: Kernel, actions: readonly Action[], given: readonly string[]): readonly Reason[] {
  const changing = actions.filter(isChange)
  // A restart that has worked only puts the change before it into effect.
  const last = changing.findLast((action) => !isRestart(action) || failureOf(kernel, action).length > 0)
  if (!last) return []
  const [program] = commandsIn(last.text)
  const isAsGiven = isGiven(last, given) || given.some((each) => equalJson(commandsIn(each)[0], program))
  if (isAsGiven && !/ -[fk] /.test(last.text)) return []
  // The error may be that of another command in the line, such as a test of the change.
  const isFinal = changes(commandsIn(last.text).at(-1)?.join(" ") ?? "")
  return isFinal ? failureOf(kernel, last) : []
}

/** The error that a command has printed. */
export function failureOf(kernel: Kernel, { input: { body } }: Action): readonly Reason[] {
  const printed = (body.type === "terminal/line" ? (errorOf(kernel, body.run) ?? "") : "").replaceAll(noise, "")
  const error = printed
    .slice(Math.max(0, printed.search(/^error/im)))
    // kubectl quotes the whole patch or object before the reason.
    .replace(/^[^]*\\"[^]*[}\]]": /, "")
    .replaceAll(/^error: |\s+/gim, " ")
    .trim()
  if (error === "") return []
  return [commandFailed({ error: error.length > errorMax ? `${error.slice(0, errorMax)}…` : error }, "")]
}

/** A rollback that only removes fields leaves no trace in `managedFields`, so it is found by its command. */
export function uselessRollback(actions: readonly Action[], ctx: ReviewContext): readonly Reason[] {
  const undos = callsIn(actions.findLast(isChange)?.text ?? "").filter(({ verb }) => verb === "rollout undo")
  const names = new Set(undos.flatMap(({ args }) => args.flatMap((arg) => arg.split("/"))))
  return (ctx.list("deployments") as readonly ApiObject[])
    .filter(({ metadata }) => names.has(metadata.name))
    .flatMap((deployment) => rollbackToBrokenRevision(deployment, ctx))
}

/** The manifests and Dockerfiles on the laptop that were written after the last command that could have used them. */
export function unusedFiles(kernel: Kernel, actions: readonly Action[], cluster: ClusterSnapshot): readonly Reason[] {
  const usesFiles = (action: Action): boolean =>
    action.input.body.type === "terminal/type" ||
    (isChange(action) && /\b(k|kubectl|helm|docker|podman|scp|ssh) |\.sh\b/.test(action.text))
  const since = actions[actions.findLastIndex(usesFiles) + 1]?.input.at
  const disk = kernel.hosts.find(({ spec }) => spec.name === "laptop")?.disk.view
  if (since === undefined || !disk) return []
  // Git writes files too, and a push may be what deploys them.
  const isInRepository = (path: string): boolean =>
    [...path.matchAll(/\//g)].some(({ index }) => disk.has(`${path.slice(0, index)}/.git/HEAD`))
  const prefix = modifiedKey(home)
  return [...disk.entries(prefix, prefixEnd(prefix))]
    .filter(([, at]) => Number(at) >= kernel.setup.epochMicros + since)
    .flatMap(([key]) => {
      const path = key.slice(prefix.length)
      if (isInRepository(home + path)) return []
      if (path.endsWith("Dockerfile")) return [notBuilt({ path }, "")]
      const text = String(disk.get(home + path))
      return isToBeApplied(path, text) && !isApplied(text, cluster) ? [notApplied({ path }, "")] : []
    })
}

/** An exported object, which has a UID, may be a backup. A chart's templates are installed. */
const isToBeApplied = (path: string, text: string): boolean =>
  path.endsWith("kustomization.yaml") ||
  (/\.ya?ml$/.test(path) && !path.includes("templates/") && /^metadata:/m.test(text) && !/^ +uid:/m.test(text))
