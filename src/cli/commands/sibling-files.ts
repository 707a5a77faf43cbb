import { dirname, join } from "node:path"
import { readFileAt } from "../kubectl/files.ts"

/** Reads files from the same directory as `file`. */
export const siblingFiles =
  (file: string) =>
  (name: string): string | undefined => {
    const read = readFileAt(".", join(dirname(file), name))
    return typeof read === "string" ? read : undefined
  }
