/** Refuses a caller who lacks a permission that the gateway can check by itself (spec 32 §4). */
import {
  type Access,
  insufficientPermissionsReason,
  missingPermission,
  type RequiredPermission,
} from '@grevy/protocol';
import { permissionDenied } from './errors.js';

/**
 * Checks that the caller has a permission.
 * @param resourceId if omitted, the caller needs the permission for all resources of its type
 * @throws GrpcError (PERMISSION_DENIED)
 */
export function authorize({ permissions }: Access, required: RequiredPermission, resourceId?: string): void {
  const missing = missingPermission(permissions, required, resourceId);
  if (missing !== undefined) throw permissionDenied(insufficientPermissionsReason(missing, resourceId));
}
