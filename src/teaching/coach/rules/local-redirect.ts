import { advice, type CommandRule } from "../situation.ts"

/** The shell handles `>` before kubectl runs, so the file is not the container's. */
export const localRedirect: CommandRule = ({ calls, line, output }) => {
  const unquoted = line.replaceAll(/'[^']*'|"[^"]*"/g, "")
  const path = / -- [^|;&]*>>? *(\/\S+)/.exec(unquoted)?.[1]
  if (path === undefined || !output.includes(`bash: ${path}: `) || !calls.some(({ verb }) => verb === "exec"))
    return undefined
  return advice(
    `Your own shell handles \`>\`, so it tried to write \`${path}\` outside the container. Put the whole command in \`sh -c '…'\`.`,
  )
}
