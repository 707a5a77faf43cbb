// Tells an attempt at a task from a look at the cluster. In doubt it is a look, so that nothing is given away.
import type { Input } from "../../core/sim/recording.ts"
import { callsIn, commandsIn, type KubectlCall } from "./command-line.ts"

const changingVerbs =
  /^(annotate|apply|autoscale|certificate|config set|cordon|cp|create(?! token)|delete|drain|expose|label|patch|replace|rollout (?!status|history)|run|scale|set|taint|uncordon)/

const changingCommands: readonly RegExp[] = [
  /^(apt(-get|-mark)? (?!list|update|show)|(chmod|chown|cp|ln|modprobe|mount|mv|reboot|rm|scp|swapoff|tee|touch|unshare)\b)/,
  /^(sed|yq) (.* )?-\w*i|^sysctl (.*=|-p|--system)|^iptables .*-[ADFIP]\b|^ip .*\b(add|del|delete|replace|set)\b/,
  /^curl .*(-X ?(POST|PUT|PATCH|DELETE)|--data|--json| -d )/,
  /^(docker|podman|crictl|nerdctl) (\w+ )?(build|push|restart|rm|run|start|stop|tag)\b/,
  /^helm .*\b(install|rollback|uninstall|upgrade)\b|^kustomize edit|^cosign sign|^openssl .*-out /,
  /^git (-C \S+ )?(commit|push|revert)\b|^argocd app (create|delete|rollback|set|sync|terminate-op)\b(?!.* (-h|--help)\b)/,
  /^kubeadm (certs renew|init|join|reset|upgrade (apply|node))/,
  /\betcd[cu]tl .*\b(add|compact|defrag|del|disarm|promote|put|remove|restore|save)\b/,
  /^systemctl .*\b(disable|enable|reload|restart|start|stop)\b/,
]

function isChangingCall({ verb, flags, words }: KubectlCall): boolean {
  if (verb === "exec")
    return changes(
      words
        .slice(words.indexOf("--") + 1)
        .join(" ")
        .replace(/^(kubectl|k|(ba)?sh -c) /, ""),
    )
  const isTrial = verb === "run" && (flags.has("rm") || flags.has("stdin") || flags.has("tty"))
  return changingVerbs.test(verb) && !isTrial && !["dry-run", "help", "list", "current"].some((flag) => flags.has(flag))
}

/** A manifest changes nothing until it is applied, unless it is a machine's own configuration. */
function writesFile(command: string): boolean {
  const [, path] = /(?<!\d)>>? *([^\s>]+)/.exec(command) ?? []
  return path !== undefined && (/^\/(etc|var)\//.test(path) || !/^\/(dev|tmp)\/|\.(ya?ml|json)$/.test(path))
}

export function changes(line: string): boolean {
  const isChanging = (words: readonly string[]): boolean => {
    const command = words.join(" ")
    if (words[0] === "ssh") return changes(words.slice(2).join(" "))
    if (words[0] === "do" || words[0] === "then" || words[0] === "xargs") return changes(words.slice(1).join(" "))
    return writesFile(command) || changingCommands.some((pattern) => pattern.test(command))
  }
  return callsIn(line).some(isChangingCall) || commandsIn(line).some(isChanging)
}

/** Whether an input of the learner may have changed what a check finds. */
export function isChange({ body }: Pick<Input, "body">): boolean {
  if (body.type === "terminal/line") return changes(body.line)
  if (body.type === "terminal/type") return changes(body.text)
  if (body.type === "terminal/edited") return body.text !== null
  return /^(host|process|net)\//.test(body.type)
}

/** For a learner who asks for a verdict, a file that they have written, or a debug container, is an answer too. */
export const hasAnswered = (inputs: readonly Pick<Input, "body">[]): boolean =>
  inputs.some(
    ({ body }) =>
      isChange({ body }) ||
      (body.type === "terminal/line" && /(?<!\d)> *(?!\/dev\/)[\w~/.$"']/.test(body.line)) ||
      (body.type === "terminal/line" && callsIn(body.line).some(({ verb }) => verb === "debug")),
  )

const squeezed = (text: string): string => text.replaceAll(/\\\n|\s/g, "")

/** Whether an input only enters what the lesson's text gives, which may well be the problem that the task is about. */
export function isGiven({ body }: Pick<Input, "body">, given: readonly string[]): boolean {
  if (body.type !== "terminal/line") return false
  const entered = squeezed(body.stdin ?? body.line)
  const commandsOf = (block: string): readonly string[] => (body.stdin === undefined ? block.split(/(?<!\\)\n/) : [])
  const isHereDocument = body.line.includes("<<")
  return given.some((block) =>
    isHereDocument ? squeezed(block).includes(entered) : [block, ...commandsOf(block)].map(squeezed).includes(entered),
  )
}

/** The latest change among the inputs, if the learner has contributed anything of their own to it. */
export function latestAttempt<T extends Pick<Input, "body">>(
  inputs: readonly T[],
  given: readonly string[],
): T | undefined {
  const index = inputs.findLastIndex(isChange)
  // The editor saves a file as the input of a command. Applying it afterwards is an attempt, even with a given command.
  const savesFile = ({ body }: T): boolean =>
    body.type === "terminal/line" && (body.stdin !== undefined || /^(cat|echo|printf) [^]*?>/m.test(body.line))
  return inputs.slice(0, index + 1).some((input) => (isChange(input) || savesFile(input)) && !isGiven(input, given))
    ? inputs[index]
    : undefined
}
