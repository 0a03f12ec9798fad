import { option } from '#core/messages/option-names.js';
import { type ApiError, isRateLimit } from './rate-limit.js';

/** Whether the token may not make the request, so that sending it again is pointless. */
export function isDenied(error: unknown): boolean {
  return [401, 403, 404].includes((error as ApiError).status ?? 0) && !isRateLimit(error as ApiError);
}

/** Describes an API error and its fix. `permission` is the token permission that the request needs. */
export function describeApiError(error: unknown, permission: string): string {
  const detail = (error as ApiError).message ?? String(error);
  if (isRateLimit(error as ApiError)) return `GitHub's rate limit was exceeded (${detail}). Retry later.`;
  if (isDenied(error)) {
    return `GitHub denied access (${detail}). Add "permissions: ${permission}" to the job and use github.token as the ${option('token')}. Pull requests from a fork get a read-only token.`;
  }
  return `${detail}.`;
}

/** For the `catch` of a request that needs this permission. It throws the description. */
export function needing(permission: string): (error: unknown) => never {
  return (error) => {
    throw new Error(describeApiError(error, permission));
  };
}
