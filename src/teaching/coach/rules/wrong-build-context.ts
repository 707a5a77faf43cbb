import { buildIn, folderName, folderWith } from "../docker-build.ts"
import { advice, insert, type CommandRule } from "../situation.ts"

/** A build needs a file that is not in its context, but in a directory nearby. */
export const wrongBuildContext: CommandRule = (situation) => {
  const { output, machine, directory } = situation
  const build = buildIn(situation)
  if (!build) return undefined
  const { context } = build
  if (output.includes("unable to prepare context") && directory.endsWith(`/${context.replace(/^\.\//, "")}`))
    return advice(
      `The shell is already in \`${context}\`. The current directory is \`.\`.`,
      insert(situation, build.withContext(".")),
    )
  const notCopied = /failed to compute cache key: .*"\/?([^"]+)": not found/.exec(output)?.[1]
  // `COPY . .` succeeds in any directory, and npm is the first to miss a file.
  const file = notCopied ?? /ENOENT.*\b(package\.json)/i.exec(output)?.[1]
  if (file === undefined || machine.read(`${context}/${file}`) !== undefined) return undefined
  const folder = folderWith(situation, file)
  if (folder === undefined) return undefined
  const findsDockerfile = build.namesFile || machine.read(`${folder}/Dockerfile`)
  return advice(
    `\`COPY\` takes its paths from the build context, which is ${folderName(context)}, but \`${file}\` is in ${folderName(folder)}.`,
    insert(
      situation,
      findsDockerfile ? build.withContext(folder) : build.withContext("-f", `${context}/Dockerfile`, folder),
    ),
  )
}
