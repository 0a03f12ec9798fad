// ncc builds a bundle from a single entry. This one serves both of the Action's steps, so that they share each library.
// Each loader evaluates only the modules that its own entry point imports.

export const runMain = (): Promise<unknown> => import('#index.js');
export const runPost = (): Promise<unknown> => import('#action/post.js');
