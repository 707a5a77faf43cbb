import { plus } from "../base/time.ts"
import { callAgent, hostNamed } from "./agent-client.ts"
import { enter, holds, lineName, reportProblem, textOf, toTraffic, type Hand } from "./hand.ts"
import type { Act } from "./script/acts.ts"
import type { Cue } from "./script/play.ts"
import { begin, came, recover } from "./trouble.ts"

/** The timeline steps that are due now. */
export function dueCues(at: Hand): readonly Cue[] {
  const { performance, play, context } = at
  return play.cues.filter((cue) => {
    const { name, moment } = cue
    if (performance.startedAt === undefined || (performance.cues.has(name) && !isRepeatDue(at, cue))) return false
    if ("at" in moment) return context.now >= plus(performance.startedAt, moment.at)
    return "after" in moment ? performance.cues.has(moment.after) : holds(at, moment.when) === true
  })
}

function isRepeatDue({ performance, context }: Hand, { name, repeat }: Cue): boolean {
  if (!repeat || performance.act !== "playing") return false
  const lastAt = performance.cues.get(name)?.at ?? context.now
  return (
    (performance.repeats.get(name)?.runs ?? 0) < (repeat.times ?? Infinity) && context.now >= plus(lastAt, repeat.every)
  )
}

/** Executes a timeline step. */
export function fire(at: Hand, { name, repeat, act: wanted }: Cue): void {
  const { performance, context } = at
  const line =
    wanted.type === "line"
      ? textOf(at, wanted.line)
      : wanted.type === "apply"
        ? `kubectl apply -f ${wanted.manifest.name}`
        : ""
  performance.memory++
  const { firstAt = context.now, runs = 0 } = performance.repeats.get(name) ?? {}
  if (repeat) performance.repeats.set(name, Object.freeze({ firstAt, runs: runs + 1 }))
  if (runs > 0) recover(at, name)
  // An earlier repetition may still be running, so each has a name of its own.
  const run = runs === 0 ? name : `${name}/${runs + 1}`
  performance.cues.set(
    name,
    Object.freeze({ ...came(context.now, line), problem: performance.cues.get(name)?.problem ?? "" }),
  )
  switch (wanted.type) {
    case "fault":
      return begin(at, name, wanted)
    case "apply":
      return enter(at, run, "kubectl apply -f -", { stdin: wanted.manifest.text })
    case "line":
      return runCommand(at, name, run, line, wanted)
    case "traffic":
      return toTraffic(at, wanted.input)
    case "say":
      performance.said = Object.freeze(
        [...performance.said, Object.freeze({ at: context.now, text: textOf(at, wanted.words) })].slice(-saidMax),
      )
      return
    case "focus":
      performance.focus = Object.freeze(wanted.on.map((words) => textOf(at, words)))
      return
    case "pause":
      performance.pausedAt = context.now
  }
}

const saidMax = 50

function runCommand(at: Hand, step: string, run: string, line: string, command: Extract<Act, { type: "line" }>): void {
  if (!command.node) return enter(at, run, line, command)
  const node = textOf(at, command.node)
  const host = hostNamed(at.context, node)
  const role = host && at.context.machines[host - 1]?.spec.facts["role"]
  if (!host || (role !== "worker" && role !== "control-plane" && role !== "etcd"))
    return reportProblem(at, step, `there is no node ${node}`)
  enter(at, run, line, { ...command, host })
  // A machine that is off silently drops the command. The ping's timeout reports that.
  callAgent(at.context, node, lineName(at.performance, run), { type: "ping" })
}
