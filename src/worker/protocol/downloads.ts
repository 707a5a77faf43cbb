/** The errors with which the engine stops if it cannot download a part of itself. Unlike others, they may not recur. */
export const downloadErrors = {
  interpreter: "The JavaScript interpreter for operators could not be downloaded.",
  schemas: "The OpenAPI schemas could not be downloaded.",
  part: "A part of the simulator could not be downloaded.",
} as const

/** A part of the engine that is downloaded when it is first needed. */
export type Download = keyof typeof downloadErrors

/** The downloads that are not scripts. */
export type DataDownload = Exclude<Download, "part">

/** The download whose failure an error message reports, if any. */
export const failedDownloadIn = (message: string): Download | undefined =>
  (Object.keys(downloadErrors) as Download[]).find((name) => message.includes(downloadErrors[name]))

/** Asks an engine worker to download all its parts now. */
export interface DownloadParts {
  readonly type: "download-parts"
}
