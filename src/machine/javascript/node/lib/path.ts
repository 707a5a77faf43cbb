import { codedError, facts } from "./system.ts"

function checked(path: unknown): string {
  if (typeof path === "string") return path
  throw codedError(
    "ERR_INVALID_ARG_TYPE",
    `The "path" argument must be of type string. Received ${String(path)}`,
    TypeError,
  )
}

const isAbsolute = (path: string): boolean => checked(path).startsWith("/")
const trimmed = (path: string): string => checked(path).replace(/(?<=.)\/+$/, "")

export function normalize(path: string): string {
  const names: string[] = []
  for (const name of checked(path).split("/")) {
    if (name === "" || name === ".") continue
    if (name !== "..") names.push(name)
    else if (names.length > 0 && names.at(-1) !== "..") names.pop()
    else if (!isAbsolute(path)) names.push(name)
  }
  const joined = (isAbsolute(path) ? "/" : "") + names.join("/") || "."
  return path.endsWith("/") && joined !== "/" ? `${joined}/` : joined
}

export const join = (...paths: string[]): string => normalize(paths.map(checked).filter(Boolean).join("/"))

export const resolve = (...paths: string[]): string =>
  trimmed(paths.reduce((from, path) => (isAbsolute(path) ? normalize(path) : join(from, path)), facts.directory))

export function dirname(path: string): string {
  const slash = trimmed(path).lastIndexOf("/")
  return slash < 0 ? "." : path.slice(0, slash) || "/"
}

function basename(path: string, suffix?: string): string {
  const name = trimmed(path).split("/").at(-1) ?? ""
  return suffix && name !== suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name
}

export const extname = (path: string): string => /(?<=[^.].*)\.[^.]*$/.exec(basename(path))?.[0] ?? ""

function relative(from: string, to: string): string {
  const [start = [], end = []] = [from, to].map((path) => resolve(path).split("/").filter(Boolean))
  while (start.length > 0 && start[0] === end[0]) for (const names of [start, end]) names.shift()
  return [...start.map(() => ".."), ...end].join("/")
}

type Parts = Readonly<Record<"root" | "dir" | "base" | "ext" | "name", string>>

const parse = (path: string): Parts => ({
  root: isAbsolute(path) ? "/" : "",
  dir: path.includes("/") ? dirname(path) : "",
  base: basename(path),
  ext: extname(path),
  name: basename(path, extname(path)),
})

const format = ({ root = "", dir = root, name = "", ext = "", base = name + ext }: Partial<Parts>): string =>
  dir === root ? dir + base : `${dir}/${base}`

const api = { isAbsolute, normalize, join, resolve, dirname, basename, extname, relative, parse, format }

export default Object.assign(api, { sep: "/", delimiter: ":", posix: api })
