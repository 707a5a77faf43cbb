import { quoted } from "../../../machine/shell/index.ts"
import { advice, insert, type CommandRule } from "../situation.ts"
import { isNear } from "../../../core/base/spelling.ts"

/** `docker build` was given a directory without a Dockerfile. */
export const missingDockerfile: CommandRule = (situation) => {
  const { output, commands, machine, line } = situation
  const typed = commands.find(([program]) => program === "docker")?.at(-1)
  // Quoting would keep the shell from expanding a tilde.
  const context = typed?.replace(/^~/, "/home/learner")
  if (typed === undefined || context === undefined || !output.includes("open Dockerfile: no such file"))
    return undefined
  const hasDockerfile = (directory: string): boolean => machine.read(`${directory}/Dockerfile`) !== undefined
  const here = context === "." ? "the current directory" : `\`${context}\``
  const misnamed = machine
    .list(context)
    .find((name) => isNear(name.replace(/\.txt$/, ""), "Dockerfile") || name === "Dockerfile.txt")
  if (misnamed !== undefined)
    return advice(
      `The file must be named exactly \`Dockerfile\`, but ${here} has \`${misnamed}\`.`,
      insert(situation, quoted(["mv", `${context}/${misnamed}`, `${context}/Dockerfile`])),
    )
  const meant = [".", ...machine.list(".")].find(hasDockerfile)
  if (meant !== undefined && line.endsWith(typed))
    return advice(
      `Docker looked for a Dockerfile in ${here}, but there is one in \`${meant}\`.`,
      insert(situation, line.slice(0, -typed.length) + quoted([meant])),
    )
  return advice(
    `There is no \`Dockerfile\` in ${here}. That file lists the steps that build the image: write and save it first.`,
    insert(situation, quoted(["edit", `${context.replace(/\/$/, "")}/Dockerfile`])),
  )
}
