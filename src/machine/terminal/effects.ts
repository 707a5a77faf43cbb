import type { EditorChoice } from "../shell/terminal.ts"
import type { Instant } from "../../core/base/instant.ts"
import type { Status } from "../../core/api/meta.ts"
import type { Json } from "../../core/base/json.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import type { Exchange, PortPayload, PortResult } from "../net/exchange.ts"
import type { HttpRequest, HttpResponse } from "../net/http.ts"
import type { NetError } from "../net/sockets.ts"
import { FlowInterrupted, type Flow } from "../../core/sim/flows.ts"
import type { Listing } from "./listings.ts"

/**
 * A server and the TLS settings for connecting to it. The client's identity is in its certificate, or else in each
 * request's headers.
 */
export interface Endpoint {
  /** The server's URL, such as "https://10.0.0.10:6443". */
  readonly server: string
  /** The CA certificates (PEM) to verify the server against. Defaults to the system's. */
  readonly authority?: string
  /** The name that the server's certificate must have, from a client that has resolved it to the address in `server`. */
  readonly serverName?: string
  /** Skips verifying the server's certificate. */
  readonly insecure?: true
  /** The client's certificate and key, in PEM. */
  readonly certificate?: { readonly cert: string; readonly key: string }
}

/** A command's HTTP request, with an optional timeout that overrides the default. */
export type Request = Omit<HttpRequest, "user"> & { readonly endpoint: Endpoint; readonly withinMicros?: Micros }

/** A response, or a network error. */
export type Outcome = HttpResponse | { readonly error: NetError }

/** A stream's items since the last read, such as watch events or log lines, or "over" if it has ended or broken. */
export type StreamBatch<Item = unknown> = readonly Item[] | "over"

/**
 * The effects that a terminal command can yield. A command is a generator (see `core/sim/flows.ts`), and a driver performs
 * each effect and resumes it with the result. flow-driver.ts does so over the simulated network. kubectl also has a
 * driver that responds immediately, for example from a snapshot of the cluster.
 */
export type Effect =
  | { readonly type: "http"; readonly request: Request }
  | { readonly type: "out"; readonly stream: "stdout" | "stderr"; readonly text: string }
  /**
   * Reports the result of applying the YAML document at `index` in the manifest that the command is processing.
   * `status` is null on success.
   */
  | { readonly type: "document"; readonly index: number; readonly status: Status | null }
  /** Reports the API objects that the command has printed. */
  | { readonly type: "listed"; readonly listing: Listing }
  | { readonly type: "instant" }
  /**
   * Opens a stream, for a watch or a log. A command has at most one. The result is the response's status and headers,
   * or a network error.
   */
  | { readonly type: "watch"; readonly request: Request }
  /** Reads the stream's next items. The result is an empty list on timeout. */
  | { readonly type: "next"; readonly withinMicros: Micros }
  | { readonly type: "unwatch" }
  /**
   * Sends the command's input on the open stream. `text` is the complete input. If it is null, the command's standard
   * input is forwarded as it arrives, until it ends. With `tty`, Ctrl-C is forwarded too.
   */
  | { readonly type: "upload"; readonly text: string | null; readonly tty?: boolean }
  /** Sends one item on the open stream. */
  | { readonly type: "send"; readonly item: object }
  /**
   * Listens on a loopback port, and with `isPublic` on the machine's own address too.
   * The "next" effect then also returns each incoming {@link Connection}. The result is
   * false if the port is in use, and null if the driver does not support listening.
   * `pod` is the key of the Pod to which the command forwards, for the diagram.
   */
  | { readonly type: "listen"; readonly port: number; readonly isPublic?: boolean; readonly pod?: string | undefined }
  /** Responds to a connection, or closes it if `result` is null. */
  | { readonly type: "reply"; readonly connection: Connection; readonly result: PortResult | null }
  /** Sets the signals that interrupt the command instead of ending it: see {@link interruptible}. */
  | { readonly type: "catch"; readonly signals: readonly string[] }
  | FileEffect
  /** Whether a file may be executed. The result is null if the driver does not know. */
  | { readonly type: "executable"; readonly path: string }
  /** Reads a variable of the calling shell. The result is null if it is not set. */
  | { readonly type: "variable"; readonly name: string }
  /** "recall" reads an entry of kubectl's cache directory, or null, and "remember" writes one. */
  | { readonly type: "recall"; readonly key: string }
  | { readonly type: "remember"; readonly key: string; readonly value: Json }
  /** Opens a text in an editor. The result is the saved text, or null if no editor can be opened. */
  /** ssh passes on the `editor` that the other machine chose. With `isOpen`, it only waits for that editor again. */
  | {
      readonly type: "edit"
      readonly name: string
      readonly text: string
      readonly editor?: EditorChoice
      readonly isOpen?: true
    }
  /**
   * Runs other commands of the same program concurrently, each with its own stream, and prints their output. The result
   * is 0, or the exit code of the first to fail, which terminates the others.
   */
  | { readonly type: "together"; readonly commands: readonly (readonly string[])[] }

/** A request to a port on which a command listens. */
export interface Connection {
  readonly type: "connection"
  readonly port: number
  readonly request: PortPayload
  readonly client: Pick<Exchange, "from" | "tag" | "passage">
}

/** File operations on the machine that runs the command. Paths are as given on the command line. */
export type FileEffect =
  /**
   * Reads a file. The result is its text or a {@link FileProblem}. With `exact`, nothing is decoded and the result is a
   * {@link FileContent}.
   */
  | { readonly type: "file"; readonly path: string; readonly exact?: true }
  /** Lists a directory. The result is the sorted names, with a trailing slash for directories, or a problem. */
  | { readonly type: "folder"; readonly path: string }
  /** Writes a file, creating its parent directories. The result is null or a problem. */
  | { readonly type: "keep"; readonly path: string; readonly text: string }

/** Whether a path is a URL, which can be read like a file. */
export const isUrl = (path: string): boolean => /^https?:\/\//.test(path)

/** A file error, with the system's message: "no such file or directory", "is a directory". */
export interface FileProblem {
  readonly problem: string
}

/** UTF-8 text, or the bytes of any other file. */
export type FileContent = string | { readonly base64: string }

export type Run<T> = Flow<Effect, T>

export function* print(text: string): Run<void> {
  if (text !== "") yield { type: "out", stream: "stdout", text }
}

export function* printError(text: string): Run<void> {
  if (text !== "") yield { type: "out", stream: "stderr", text }
}

/** Runs `work`. On SIGINT or SIGTERM, it abandons the work and returns "interrupted", so that the command can clean up. */
export function* interruptible<T>(work: Run<T>): Run<T | "interrupted"> {
  yield { type: "catch", signals: ["INT", "TERM"] }
  try {
    return yield* work
  } catch (error) {
    if (error instanceof FlowInterrupted) return "interrupted"
    throw error
  } finally {
    yield { type: "catch", signals: [] }
  }
}

export function* instantNow(): Run<Instant> {
  return (yield { type: "instant" }) as Instant
}

export function* readVariable(name: string): Run<string | undefined> {
  return ((yield { type: "variable", name }) as string | null) ?? undefined
}

export function* readFile(path: string): Run<string | FileProblem> {
  return (yield { type: "file", path }) as string | FileProblem
}

export function* readFolder(path: string): Run<readonly string[] | FileProblem> {
  return (yield { type: "folder", path }) as readonly string[] | FileProblem
}

/** The timeout for a wait that should have no practical limit. */
export const week = seconds(7 * 86_400)

export function* nextOf(withinMicros: Micros): Run<StreamBatch> {
  return (yield { type: "next", withinMicros }) as StreamBatch
}
