import type { Json } from "../../../core/base/json.ts"
import type { WorkerAccount } from "../security.ts"
import type { ProcessConfig } from "./contract.ts"
import type { HandlerName } from "./servers/index.ts"
import type { NeededFile } from "./servers/needed-files.ts"
import type { FileServerName } from "./servers/static-files.ts"

/** The configuration of a simulated server. */
export type ServerConfig = ProcessConfig & {
  readonly server: {
    /**
     * The image-specific handler that starts the server and handles its requests. If it is set, it takes the place of
     * the fields below that describe responses.
     */
    readonly handler?: HandlerName
    /** Whether it listens on every port of the Pod that no other process has bound. */
    readonly anyPort?: boolean
    /** Whether it listens on 127.0.0.1, and so refuses connections from outside its Pod. */
    readonly isLoopbackOnly?: boolean
    /** Whether it keeps running after SIGTERM. */
    readonly ignoresTerm?: boolean
    /** Its document root, if any. */
    readonly root?: string
    /** The server whose listings, redirects and error pages the document root gets. Without it, only files are served. */
    readonly fileServer?: FileServerName
    /** The account that reads the document root, if the server starts as root. A file that it may not read is a 403. */
    readonly worker?: WorkerAccount
    /** The page for any path that matches neither a fixed page nor a file. Without it, such paths return 404. */
    readonly otherwise?: string
    /** The status of that page, if it is not 200. */
    readonly otherwiseStatus?: number
    /** The page that a browser gets for every path. */
    readonly forBrowsers?: string
    /** Fixed pages by path. */
    readonly pages?: Readonly<Record<string, string>>
    /** Whether it supports gRPC health checks. */
    readonly health?: boolean
    /** The CPU time per request, if significant. Other requests wait in the meantime. */
    readonly workMicros?: number
    /** This long after it starts, every response becomes a 500. */
    readonly failsAfterMicros?: number
    /** The messages logged at startup (`greeting`) and on SIGTERM (`farewell`). */
    readonly greeting?: string
    readonly farewell?: string
    /** The access log format. Without it, requests are not logged. */
    readonly access?: "combined" | "common" | "bootcamp" | "path" | "http-echo"
    /**
     * The log message (`taken`) and exit code (`takenCode`) for when another process in the Pod already has the
     * server's port.
     */
    readonly taken?: string
    /** If it cannot create one of these, it exits with `takenCode`. */
    readonly needs?: readonly NeededFile[]
    readonly takenCode: number
    /** The exit code on SIGTERM. */
    readonly termCode: number
  }
}

/** Builds the configuration of the "web-server" program, in the form that the container runtime passes to it. */
export const serverConfig = (
  process: ProcessConfig,
  server: ServerConfig["server"],
  ports: readonly number[] = process.ports,
): Json => ({ ...process, ports, server })
