// A stand-in for the cors package.
import type { Handler } from "./express.ts"
import { notSimulated } from "./system.ts"

type List = string | readonly string[]

interface Options {
  readonly origin?: unknown
  readonly methods?: List
  readonly allowedHeaders?: List
  readonly exposedHeaders?: List
  readonly credentials?: boolean
  readonly maxAge?: number
  readonly preflightContinue?: boolean
  readonly optionsSuccessStatus?: number
}

function allowedOrigin(option: unknown, origin = ""): string | undefined {
  if (typeof option === "string") return option
  const allows = (each: unknown): boolean =>
    each === true || each === origin || (each instanceof RegExp && each.test(origin))
  return [option].flat().some(allows) ? origin : undefined
}

export default function cors(options: Options = {}): Handler {
  const { origin = "*", methods = "GET,HEAD,PUT,PATCH,POST,DELETE", optionsSuccessStatus = 204 } = options
  if (typeof options === "function" || typeof origin === "function") throw notSimulated("A callback in cors()")
  return (req, res, next) => {
    const set = (name: string, value: List | number | undefined): void => {
      const text = String(value ?? "")
      if (text !== "") res.setHeader(`access-control-${name}`, text)
    }
    if (!origin) return next()
    set("allow-origin", allowedOrigin(origin, req.headers["origin"]))
    set("expose-headers", options.exposedHeaders)
    if (options.credentials) set("allow-credentials", "true")
    if (origin !== "*") res.setHeader("vary", "Origin")
    if (req.method !== "OPTIONS") return next()
    set("allow-methods", methods)
    set("allow-headers", options.allowedHeaders ?? req.headers["access-control-request-headers"])
    set("max-age", options.maxAge)
    if (options.preflightContinue) return next()
    res.statusCode = optionsSuccessStatus
    return res.end()
  }
}
