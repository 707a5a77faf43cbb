// Sprig's URL functions. Unlike the web's URL class, Go's parser accepts any reference and normalises nothing.
import { stringAt } from "../../../machine/command-kit/mutable.ts"
import {
  CallError,
  fixed,
  map,
  string,
  type Functions,
  type Value,
  type ValueMap,
} from "../../../machine/command-kit/go-template/values.ts"

/** RFC 3986, appendix B. */
const parts = /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/is

function unescaped(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    throw new CallError("unable to parse url: invalid URL escape")
  }
}

function urlParse(text: string): Value {
  const [, scheme = "", userinfo = "", host, path = "", query = "", fragment = ""] = parts.exec(text) ?? []
  const isOpaque = scheme !== "" && host === undefined && !path.startsWith("/")
  return {
    scheme: scheme.toLowerCase(),
    userinfo,
    host: host ?? "",
    hostname: (host ?? "").replace(/:\d*$/, "").replace(/^\[(.*)\]$/, "$1"),
    path: isOpaque ? "" : unescaped(path),
    opaque: isOpaque ? path : "",
    query,
    fragment: unescaped(fragment),
  }
}

function urlJoin(url: ValueMap): string {
  const part = (name: string, before: string, after = ""): string =>
    stringAt(url, name) === "" ? "" : before + stringAt(url, name) + after
  const authority = part("userinfo", "", "@") + part("host", "")
  const path = encodeURI(stringAt(url, "path").replaceAll(/\p{Surrogate}/gu, "\ufffd"))
  const located = authority === "" ? path : authority + path.replace(/^(?=[^/])/, "/")
  const slashes = authority !== "" || (path !== "" && stringAt(url, "scheme") !== "") ? "//" : ""
  return (
    part("scheme", "", ":") + (part("opaque", "") || slashes + located) + part("query", "?") + part("fragment", "#")
  )
}

export const urlFunctions: Functions = { urlParse: fixed([string], urlParse), urlJoin: fixed([map], urlJoin) }
