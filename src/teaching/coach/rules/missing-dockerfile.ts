import { quoted } from "../../../machine/shell/index.ts"
import { buildIn, folderName, folderWith } from "../docker-build.ts"
import { advice, insert, type CommandRule } from "../situation.ts"
import { isNear } from "../../../core/base/spelling.ts"

const sourceName = /^package\.json$|\.([cm]?js|html|py|go)$/

/** `docker build` was given a directory without a Dockerfile. */
export const missingDockerfile: CommandRule = (situation) => {
  const { output, machine } = situation
  const build = buildIn(situation)
  if (!build || build.namesFile || !output.includes("open Dockerfile: no such file")) return undefined
  const { context } = build
  const here = folderName(context)
  const misnamed = machine
    .list(context)
    .find((name) => isNear(name.replace(/\.txt$/, ""), "Dockerfile") || name === "Dockerfile.txt")
  if (misnamed !== undefined)
    return advice(
      `The file must be named exactly \`Dockerfile\`, but ${here} has \`${misnamed}\`.`,
      insert(situation, quoted(["mv", `${context}/${misnamed}`, `${context}/Dockerfile`])),
    )
  const other = folderWith(situation, "Dockerfile")
  if (other !== undefined) {
    // The Dockerfile belongs with the source, so that decides which of the two is in the wrong place.
    const hasSource = (folder: string): boolean => machine.list(folder).some((name) => sourceName.test(name))
    const move = quoted(["mv", `${other}/Dockerfile`, `${context}/`])
    return advice(
      `Docker looked for a Dockerfile in ${here}, but there is one in ${folderName(other)}.`,
      hasSource(context) ? !hasSource(other) && insert(situation, move) : insert(situation, build.withContext(other)),
    )
  }
  return advice(
    `There is no \`Dockerfile\` in ${here}. That file lists the steps that build the image: write and save it first.`,
    insert(situation, quoted(["edit", `${context}/Dockerfile`])),
  )
}
