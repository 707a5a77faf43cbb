import { commandsOf, givenIn } from "../lesson.ts"
import { hasActed } from "../command-line.ts"
import { advice, undoLast, type CommandRule } from "../situation.ts"
import { programNotFound } from "./misspelt-program.ts"

const machineName = (host: string | undefined): string => (host === undefined ? "the laptop" : `\`${host}\``)

const programOf = (line: string): string | undefined => /^(?:sudo )?(\S+)/.exec(line)?.[1]

/** A command ran on a machine, or in a container, that does not have its program, its files or its kubeconfig. */
export const wrongMachine: CommandRule = (situation) => {
  const { line, output, host, inside, hasFailed, lesson, nodes } = situation
  const here = inside === "container" ? "in a container's shell" : `on ${machineName(host)}`
  const move = (reason: string, to: string | undefined): ReturnType<CommandRule> =>
    advice(
      `This ran ${here}${reason}`,
      { type: "insert", line, host: to },
      hasActed(situation) && undoLast(situation),
      inside && { type: "exit" },
    )
  const given = givenIn(situation).filter(({ language, isShown }) => language === "console" && isShown)
  const isElsewhere = given.length > 0 && given.every((each) => each.host !== host)
  const meant = given.findLast(({ place }) => place === "current") ?? (hasFailed ? given.at(-1) : undefined)
  // A lesson may give a command for one node and then ask for the same on another.
  const isRepeated = host !== undefined && meant?.host !== undefined && lesson?.text.includes(host)
  const isHarmless = !hasFailed && situation.calls.length > 0
  if (isElsewhere && meant && !isRepeated && !isHarmless)
    return move(`, but the lesson runs it on ${machineName(meant.host)}.`, meant.host)
  if (!hasFailed) return undefined

  const missing = programNotFound(output) ?? /^bash: (\S+): not (?:simulated|on this)/m.exec(output)?.[1] ?? ""
  if (inside === "container")
    return /^(kubectl|helm|docker|ssh)$/.test(missing)
      ? move(`, which has no \`${missing}\`.`, lesson?.home)
      : undefined
  if (lesson?.home !== undefined)
    return host !== lesson.home && output.includes("localhost:8080 was refused")
      ? move(", where kubectl has no kubeconfig.", lesson.home)
      : undefined
  if (host !== undefined) {
    if (situation.laptopPrograms.includes(missing)) return move(`, but \`${missing}\` is on the laptop.`, undefined)
    if (output.includes("localhost:8080 was refused"))
      return move(", where kubectl has no kubeconfig. The laptop is where you usually run it.", undefined)
    return /^ssh: (Could not resolve|connect to host .* refused)/m.test(output)
      ? move(". Connect to the machines from the laptop.", undefined)
      : undefined
  }
  // The task's solution runs this program on a machine, and the task names that machine.
  const solution = commandsOf(lesson).filter(
    ({ place, text }) => place === "current" && programOf(text) === programOf(line),
  )
  const solutionHost = solution.every((each) => each.host) ? solution[0]?.host : undefined
  if (solutionHost && situation.calls.length === 0 && missing === "" && lesson?.text.includes(solutionHost))
    return move(`, but the task needs it on ${machineName(solutionHost)}.`, solutionHost)
  const nodePath = /(\/(?:etc\/kubernetes|var\/lib\/(?:kubelet|etcd))\b)\S*: No such file/.exec(output)?.[1]
  const subject = missing !== "" && situation.nodePrograms().includes(missing) ? missing : nodePath
  if (subject === undefined || /\b(ssh|scp|exec)\b/.test(line)) return undefined
  const reason = `, but \`${subject}\` is on the cluster's machines.`
  const lessonHost = commandsOf(lesson).findLast((each) => each.isShown && each.place === "current" && each.host)?.host
  const target = lessonHost ?? nodes.find((node) => lesson?.text.includes(node))
  return target ? move(reason, target) : advice(`This ran ${here}${reason} Log in to one with \`ssh ${nodes[0]}\`.`)
}
