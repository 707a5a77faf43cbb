import { filesOfRelease } from "./release-files.ts"

export const { fixturePath, fixture, browserStorage } = filesOfRelease("dbe7d2bd")
