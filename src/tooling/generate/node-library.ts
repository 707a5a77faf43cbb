// Compiles Node's modules (src/machine/javascript/node/lib/), which run inside the interpreter, to text for the engine.
import { transformSync } from "@swc/core"
import { readdirSync, readFileSync } from "node:fs"
import { writeIfChanged } from "./write.ts"

const folder = new URL("../../machine/javascript/node/lib/", import.meta.url)
const output = new URL("../../machine/javascript/node/library.ts", import.meta.url)

/** Removes types, comments and spaces. Names stay, because programs can print them. */
const compile = (source: string): string =>
  transformSync(source, {
    swcrc: false,
    minify: true,
    jsc: { parser: { syntax: "typescript" }, target: "esnext", minify: { compress: false, mangle: false } },
  }).code

export function generateNodeLibrary(): void {
  const modules = readdirSync(folder)
    .filter((file) => !file.endsWith(".d.ts"))
    .toSorted()
    .map((file) => [`./${file}`, compile(readFileSync(new URL(file, folder), "utf8"))])
  const text = `export const library: Readonly<Record<string, string>> = ${JSON.stringify(Object.fromEntries(modules))}\n`
  writeIfChanged(output, text)
}
