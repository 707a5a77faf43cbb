// Recognizes, by their words, the commands whose changes leave no trace in the API or on the shell's own disk.
import { quoted } from "../../../machine/shell/index.ts"
import { commandsIn } from "../../../teaching/coach/command-line.ts"

const changesMachine: readonly RegExp[] = [
  /^(p?kill|killall|reboot|shutdown|poweroff|halt|modprobe|swapoff|swapon|umount)\b(?! (-l|-s|--show\S*)$)(?<!swapon$)|^mount (?!-[lt]\b)|^nginx -s/,
  /^systemctl .*\b(disable|enable|kill|mask|unmask|reload|restart|start|stop)\b|^service \S+ (reload|restart|start|stop)/,
  /^sysctl (.*=|-p|--system)|^iptables .*-[ADFIP]\b|^ip .*\b(add|del|delete|replace|set)\b/,
  /^(docker|podman|crictl|nerdctl) (\w+ )?(build|kill|pause|prune|pull|push|restart|rm[ip]?|runp?|start|stopp?|tag)\b/,
  /^kubeadm (certs renew|init|join|reset|upgrade (apply|node))/,
]

const changesServer: readonly RegExp[] = [
  /^curl .*(-X ?(POST|PUT|PATCH|DELETE)|--data|--json| -d )|^git (-C \S+ )?push\b|^amtool .*\bsilence (add|expire)/,
  /^argocd app (create|delete|rollback|set|sync|terminate-op)\b(?!.* (-h|--help)\b)/,
  /^(\w+=\S+ )*etcd[cu]tl .*\b(add|compact|defrag|del|disarm|promote|put|remove|restore)\b/,
  /^redis-cli\b.* (set|del|flush\w+|[lr]push|[lr]pop|incr|replicaof|slaveof)\b/i,
  /^(psql|mysql)\b.*\b(insert|update|delete|create|alter|drop)\b/i,
]

const changesFile = /^(chmod|chown|cp|dd|ln|mkdir|mv|rm|rmdir|tee|touch|truncate)\b|^sed (.* )?-\w*i/

function isRedirection(word: string, next = ""): boolean {
  const [, attached] = /^[^\s>]*>>?(\S*)$/.exec(word) ?? []
  return attached !== undefined && !/^(\/dev\/|$)/.test(attached || next)
}

const isExec = ([program = "", ...args]: readonly string[]): boolean =>
  /^(kubectl|k|docker|podman|crictl)$/.test(program) && args.some((arg) => arg === "exec" || arg === "attach")

/** The command line that a command runs for the user, such as the one after `ssh HOST`. */
function innerLineOf(words: readonly string[]): string | undefined {
  const [program = ""] = words
  const after = (index: number): readonly string[] => words.slice(index + 1)
  const firstOperand = (from: number): number => words.findIndex((word, i) => i > from && !word.startsWith("-"))
  if (/^(ba)?sh$/.test(program) && words[1] === "-c") return words[2]
  if (program === "ssh") return after(firstOperand(0)).join(" ")
  if (/^(do|then|else|xargs)$/.test(program)) return quoted(after(0))
  if (!isExec(words)) return undefined
  return quoted(after(words.includes("--") ? words.indexOf("--") : firstOperand(words.indexOf("exec"))))
}

/** Whether the line opens a shell in a container, which then gets what the user types. */
export const entersContainer = (line: string): boolean => commandsIn(line).some(isExec)

export function hasUnseenWrite(line: string, isInContainer: boolean): boolean {
  return commandsIn(line).some((words) => {
    const command = words.join(" ")
    if ([...changesMachine, ...changesServer].some((pattern) => pattern.test(command))) return true
    if (isInContainer && (changesFile.test(command) || words.some((word, i) => isRedirection(word, words[i + 1]))))
      return true
    const inner = innerLineOf(words)
    return inner !== undefined && inner.length < line.length && hasUnseenWrite(inner, isInContainer || isExec(words))
  })
}
