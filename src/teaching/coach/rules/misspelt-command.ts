import { commands as kubectlCommands } from "../../../commands/kubectl/commands/index.ts"
import { replaceWord } from "../command-line.ts"
import { advice, insert, type CommandRule } from "../situation.ts"
import { nearest } from "../../../core/base/spelling.ts"

/** The usual subcommands of the other tools, at any depth. */
const vocabulary: Readonly<Record<string, string>> = {
  helm: "install upgrade uninstall rollback list status history template create lint package show get values manifest repo add update search dependency pull version",
  docker: "build run push pull images image ps logs exec stop start rm rmi tag login inspect history version",
  kubeadm: "init join reset upgrade plan apply node token create list certs renew check-expiration version",
  etcdctl: "snapshot save member list add remove endpoint status health get put del alarm defrag",
  etcdutl: "snapshot restore status",
  systemctl: "status start stop restart enable disable daemon-reload",
  crictl: "ps pods images inspect logs exec stop version",
}

/** A subcommand of kubectl or another tool is misspelt. */
export const misspeltCommand: CommandRule = (situation) => {
  const { output, line, calls, commands } = situation
  const correct = (typed: string | undefined, known: readonly string[], tool: string): ReturnType<CommandRule> => {
    const meant = typed === undefined || known.includes(typed) ? undefined : nearest(typed, known)
    return typed && meant
      ? advice(
          `\`${tool}\` has no command \`${typed}\`. Did you mean \`${meant}\`?`,
          insert(situation, replaceWord(line, typed, meant)),
        )
      : undefined
  }
  if (!/unknown|is not simulated;|Unexpected args|must specify/i.test(output)) return undefined
  for (const { verb, args } of calls) {
    const words = [...verb.split(" ").filter(Boolean), ...args]
    for (let depth = 0; depth < 3; depth++) {
      const start = words.slice(0, depth)
      const known = kubectlCommands
        .map(({ name }) => name.split(" "))
        .filter((name) => start.every((word, i) => name[i] === word))
        .flatMap((name) => name[depth] ?? [])
      const found = correct(words[depth], known, ["kubectl", ...start].join(" "))
      if (found) return found
    }
  }
  for (const [tool = "", ...words] of commands) {
    const known = Object.hasOwn(vocabulary, tool) ? (vocabulary[tool] ?? "").split(" ") : []
    const typed = words.slice(0, 2).find((word) => !known.includes(word) && output.includes(word))
    const found = /command/.test(output) ? correct(typed, known, tool) : undefined
    if (found) return found
  }
  return undefined
}
