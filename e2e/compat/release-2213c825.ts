import { filesOfRelease } from "./release-files.ts"

export const { fixturePath, fixture, browserStorage } = filesOfRelease("2213c825")
