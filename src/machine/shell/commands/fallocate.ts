import { largeFile, parseSize } from "../large-files.ts"
import { done, failed, valuesOf, type Command } from "./contract.ts"
import { endlessBytes } from "./dd.ts"
import { errnoText } from "./paths.ts"

export const fallocate: Command = (args, { files }) => {
  const { flags, values, rest } = valuesOf(args, "l")
  const [file] = rest
  if (flags !== "l" || file === undefined) return failed("fallocate", "forms other than -l SIZE FILE are not simulated")
  const bytes = parseSize(values["l"] ?? "")
  if (!bytes) return failed("fallocate", `invalid number '${values["l"]}'`)
  const problem = files.write(file, largeFile(Math.min(endlessBytes, bytes)))
  return problem === undefined ? done(0) : failed("fallocate", `fallocate '${file}': ${errnoText(problem)}`)
}
