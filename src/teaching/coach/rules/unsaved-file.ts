import { absolute, normalizePath } from "../../../machine/shell/index.ts"
import { advice, type CommandRule } from "../situation.ts"

/** A command read a file, or a folder, whose latest text is only in the editor. */
export const unsavedFile: CommandRule = ({ commands, calls, unsavedFiles, directory, host, inside, line, output }) => {
  if (host !== undefined || inside) return undefined
  const operands = [
    ...calls.flatMap(({ flags, verb, args }) => [
      ...["filename", "kustomize", "from-file", "patch-file"].flatMap((name) => flags.get(name)?.split("=") ?? []),
      ...(verb === "kustomize" ? args : []),
    ]),
    ...commands.flatMap(([program = "", ...rest]) => (/^(helm|docker|node|cat|sh|bash)$/.test(program) ? rest : [])),
  ]
  const paths = operands.map((word) => normalizePath(absolute(directory, word.replace(/^~/, "/home/learner"))))
  // A build reads no manifests from its directory, and nothing at all without a Dockerfile.
  const isBuild = commands.some(([program]) => program === "docker")
  const isRead = (file: string): boolean =>
    !isBuild || (output.includes("failed to read dockerfile") ? file.endsWith("/Dockerfile") : !/\.ya?ml$/.test(file))
  const path = unsavedFiles.find((file) =>
    paths.some((each) => file === each || (file.startsWith(`${each}/`) && isRead(file))),
  )
  return path === undefined || /\bcat\s*>/.test(line)
    ? undefined
    : advice(
        `Your changes to \`${path.replace(`${directory}/`, "")}\` are not saved, so the command did not see them. Save the file, and run it again.`,
        { type: "save", path },
      )
}
