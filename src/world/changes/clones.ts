// Tells the files that a pull or a pushed commit changed from those that only a clone has.
import { hostedRepositories } from "../../core/git/hosted.ts"
import { filesAt } from "../../core/git/read.on-demand.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { readerOfKernel } from "../cluster/cluster-reader.ts"
import type { FileDifference } from "./files.ts"

/** Whether a clone's file has only become what a commit on the Git server says. That commit is the change. */
export function isFromGitServer(file: FileDifference, before: Kernel, after: Kernel): boolean {
  const wasTracked = (): boolean => upstreamText(file, before) !== undefined
  return file.after === upstreamText(file, after) && (file.after !== undefined || wasTracked())
}

/** The file on the server's default branch, as its clone last saw that branch. */
function upstreamText({ machine, path }: FileDifference, kernel: Kernel): string | undefined {
  const server = readerOfKernel(kernel).gitServer()
  const disk = kernel.hosts.find(({ spec }) => spec.name === machine)?.disk.view
  const directories = [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index + 1))
  const clone = directories.findLast((directory) => disk?.has(`${directory}.git/HEAD`))
  if (!server || clone === undefined) return undefined
  const files = hostedRepositories(server).flatMap(({ name, defaultBranch }) => {
    const id = disk?.get(`${clone}.git/refs/remotes/origin/${defaultBranch}`)
    return typeof id === "string" ? filesAt(server, name, id.trim()) : []
  })
  return new Map(files).get(path.slice(clone.length))
}
